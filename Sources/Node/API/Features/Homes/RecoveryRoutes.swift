import FluxCore
import FluxStore

/// How much an account depends on its home, and the waiting period that keeps it if the home is gone (docs/api/homes.md).
struct RecoveryRoutes: Sendable {
    let homes: HomeSignIn

    private var system: AccountSystem { homes.system }
    private var logins: Logins { Logins(system.database) }

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/users/@me/home", "Get the home server", access: .person,
            response: [
                "home": .nullable([
                    "origin": .text, "user_id": .id, "only_login": .bool,
                    "recovery": .nullable(["ready_at": .time, "current": .bool]),
                ])
            ],
            notes: """
                `only_login` says that the account has no other way in, and `recovery.current` that this login is the
                one that waits.
                """
        ) { .secret(["home": try await home(of: $0.caller)]) }
        Route(
            .put, "/users/@me/home/recovery", "Begin the wait for a password", access: .person, limit: .login,
            notes: """
                This login waits for seven days, in place of any other, and is then confirmed for seven more. It gets
                409 if the account has a password, or while the home answers.
                """
        ) {
            request in
            let caller = try request.caller
            let methods = try await system.methods.summary(of: caller.userID)
            guard let origin = methods.identities.compactMap(\.home).first else { throw APIError.noHome }
            guard !methods.hasPassword else {
                throw APIError(status: 409, code: 0, message: "This account has a password already.")
            }
            // Or else a stolen login would need only patience.
            guard (try? await homes.verify(OtherServer(origin: origin))) == nil else {
                throw APIError(status: 409, code: 0, message: "The home server answers, so confirm through it.")
            }
            return try await setRecovering(caller.loginID, by: caller)
        }
        Route(
            .delete, "/users/@me/home/recovery", "Cancel the wait for a password", access: .person, limit: .guildChange,
            notes: "Any login of the account may. All hear of a wait through USER_REMOTES_UPDATE."
        ) {
            try await setRecovering(nil, by: $0.caller)
        }
    }

    private func home(of caller: Credential) async throws -> JSON {
        let methods = try await system.methods.summary(of: caller.userID)
        guard let identity = methods.identities.first(where: { $0.home != nil }), let origin = identity.home else {
            return .null
        }
        var recovery = JSON.null
        if !methods.hasPassword, let wait = try await logins.recovery(of: caller.userID, at: system.now()) {
            recovery = ["ready_at": .string(wait.readyAt.iso8601), "current": .bool(wait.login == caller.loginID)]
        }
        return [
            "origin": .string(origin), "user_id": .string(identity.subject), "only_login": .bool(methods.hasOnlyHome),
            "recovery": recovery,
        ]
    }

    private func setRecovering(_ login: LoginID?, by caller: Credential) async throws -> APIResponse {
        try await logins.setRecovering(login, of: caller.userID, by: caller.loginID, at: system.now())
        await homes.services.announceRemotes(to: caller.userID)
        return .noContent
    }
}
