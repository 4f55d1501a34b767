import FluxCore
import FluxStore

/// What a home tells a remote about the person who is visiting it: one number of mentions, and whether a call rings.
struct VisitorRoutes: Sendable {
    private let system: AccountSystem
    private let services: Services
    private let requests = TokenRequests()

    init(system: AccountSystem, services: Services) { (self.system, self.services) = (system, services) }

    private var remotes: Remotes { Remotes(system.database) }

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/oauth2/remote/unread", "Read mentions and rings for another server", access: .anyone,
            body: ["tokens": TokenRequests.tokens, "mentions?": .bool],
            response: ["unread": .list(.nullable(["ringing": .bool, "mentions?": .integer]))],
            notes: "Each token is a `login_token`. An entry is null if its login has ended, or nothing is shared."
        ) { request in
            try await requests.answer(request, flag: "mentions") {
                ["unread": .array(try await unread(of: $0, withMentions: $1))]
            }
        }
        Route(
            .patch, "/users/@me/remotes/{remote}", "Share mentions and rings with another server", access: .person,
            body: ["shares_unread": .bool]
        ) { request in
            var body = BodyReader(try await request.json())
            let isShared = body.require("shares_unread", body.bool("shares_unread")) ?? false
            try body.finish()
            let userID = try request.caller.userID
            guard try await remotes.setSharesUnread(isShared, with: request.id("remote"), of: userID) else {
                throw APIError.notFound
            }
            await services.announceRemotes(to: userID)
            return .noContent
        }
    }

    private func unread(of hashes: [[UInt8]], withMentions: Bool) async throws -> [JSON] {
        let visitors = try await RemoteLogins(system.database).visitors(of: hashes)
        let counted = withMentions ? Array(Set(visitors.values.map(\.userID))) : []
        let summaries = try await UnreadCounter(system: system, services: services).summaries(of: counted)
        var answers: [[UInt8]: JSON] = [:]
        for (hash, visitor) in visitors {
            var isRinging = visitor.isRung
            if isRinging { isRinging = (try? await services.reach(of: visitor.userID).wantsQuiet) != true }
            answers[hash] = ["ringing": .bool(isRinging)]
            guard let own = summaries[visitor.userID] else { continue }
            try await remotes.keepFresh(of: visitor.userID, atOnce: false)
            let others = try await remotes.list(of: visitor.userID).filter {
                $0.state == .ok && $0.origin != visitor.origin
            }
            let mentions = others.reduce(own.mentions) { $0 + $1.summary.mentions }
            answers[hash] = ["ringing": .bool(isRinging), "mentions": JSON(mentions)]
        }
        return hashes.map { answers[$0] ?? .null }
    }
}
