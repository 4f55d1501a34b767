import FluxCore
import FluxSecurity
import FluxStore

/// A remote's routes for the token with which a home reads a person's counts (docs/api/homes.md).
struct CountRoutes: Sendable {
    let homes: HomeSignIn
    private let requests = TokenRequests()

    init(homes: HomeSignIn) { self.homes = homes }

    private static let summary: Schema = [
        "guilds": .list(["id": .id, "name": .text, "icon": .nullable(.text), "unread": .bool, "mentions": .integer]),
        "direct_mentions": .integer, "home": .nullable(.text),
        "reason": .nullable(.choice("no_account", "pending_approval")),
    ]

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/auth/home/counts", "Read counts for a home server", access: .anyone,
            body: ["tokens": TokenRequests.tokens],
            response: ["counts": .list(.either(Self.summary, .choice("refused", "unknown", "unavailable")))],
            notes: """
                The counts are in the order of `tokens`. `unknown` stands for a token that has ended, and `unavailable`
                for a person whose guild has failed or whose turn has not come within 4 s. The home asks for those
                again.
                """
        ) { request in
            try await requests.answer(request) { hashes, _ in ["counts": .array(try await counts(of: hashes))] }
        }
        Route(
            .post, "/auth/home/revoke", "End a home server's token", access: .anyone, limit: .refresh,
            body: ["token": .text],
            notes: "An unknown token gets 204 too. The token of an incomplete sign-in also ends the former one."
        ) { request in
            let token = try FormReader.only("token", of: await request.json(limit: 16 << 10))
            try await homes.tokens.revoke(Digest.sha256(token.utf8))
            return .noContent
        }
        Route(
            .patch, "/users/@me/home", "Share counts with the home server", access: .person,
            body: ["shares_counts": .bool],
            notes: """
                While `shares_counts` is false, the home's token reads nothing. An account without a home gets 404.
                """
        ) { request in
            var body = BodyReader(try await request.json())
            let isShared = body.require("shares_counts", body.bool("shares_counts")) ?? false
            try body.finish()
            let (userID, login) = (try request.caller.userID, try request.caller.loginID)
            guard try await homes.tokens.setShared(isShared, of: userID, by: login) else { throw APIError.notFound }
            await homes.services.announceRemotes(to: userID)
            return .noContent
        }
    }

    private func counts(of hashes: [[UInt8]]) async throws -> [JSON] {
        let (holders, policy) = (try await homes.tokens.holders(of: hashes), homes.policy())
        let allowed = holders.filter { $1.isShared && $1.identity.home.map(policy.admits) == true }
        let counter = UnreadCounter(system: homes.system, services: homes.services)
        let summaries = try await counter.summaries(of: allowed.values.compactMap(\.userID))
        return hashes.map { hash in
            guard let holder = allowed[hash] else { return holders[hash] == nil ? "unknown" : "refused" }
            guard let userID = holder.userID else {
                return UnreadSummary(reason: holder.awaitsApproval ? .pendingApproval : .noAccount).json
            }
            guard var summary = summaries[userID] else { return "unavailable" }
            summary.home = holder.identity.home
            return summary.json
        }
    }
}
