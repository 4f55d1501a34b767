import FluxCore
import FluxOutgoing
import FluxStore

/// Ends a login on a remote when the login at home that made it ends, like OpenID's back-channel logout (docs/api/homes.md).
struct SharedLogout: Sendable {
    private let system: AccountSystem
    private let http: OutgoingHTTP
    private let requests = TokenRequests()
    private let queue = ServerQueue(wait: .seconds(5))

    init(system: AccountSystem, http: OutgoingHTTP) { (self.system, self.http) = (system, http) }

    /// The remote's half. It also listens to a home that is blocked by now.
    var route: Route {
        Route(
            .post, "/auth/home/logout", "End the logins that a home server made", access: .anyone,
            body: ["tokens": TokenRequests.tokens, "revoke?": .bool], response: ["ended": .bool]
        ) { request in
            try await requests.answer(request, flag: "revoke") { hashes, isRevoked in
                let signIns = HomeLogins(system.database)
                for (userID, logins) in try await signIns.end(hashes) {
                    if isRevoked {
                        try await system.logins.revoke(.atHome(logins), of: userID)
                    } else {
                        try await system.logins.end(logins, of: userID)
                    }
                }
                // Or else the home could revoke again whatever the person makes later.
                if isRevoked { try await signIns.remove(hashes) }
                return ["ended": true]
            }
        }
    }

    /// The home's half.
    var job: Job {
        .byServer(
            "remote_logins.send", origin: \.origin, due: RemoteLogins(system.database).takeDue, in: system.database,
            nextDue: { try await NextDue.remoteLogins.read(in: system.database) }, round: send)
    }

    private func send(to server: OtherServer, _ logouts: [RemoteLogins.Logout]) async {
        await queue.run(for: server.origin) {
            let deadline = ContinuousClock.now + .seconds(25)
            for batch in Dictionary(grouping: logouts, by: \.isRevoked).values.flatMap(\.tokenBatches) {
                let body: JSON = [
                    "tokens": .array(batch.map { .string($0.token) }), "revoke": .bool(batch[0].isRevoked),
                ]
                guard ContinuousClock.now < deadline,
                    let answer = try? await server.call("/auth/home/logout", body, over: http),
                    answer["ended"]?.boolValue == true
                else {
                    return system.logger.debug("a logout will be retried", metadata: ["remote": "\(server.origin)"])
                }
                try? await RemoteLogins(system.database).acknowledge(batch)
            }
        }
    }
}
