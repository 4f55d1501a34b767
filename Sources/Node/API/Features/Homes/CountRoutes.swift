import FluxCore
import FluxSecurity
import FluxStore

/// A remote's routes for the token with which a home reads a person's counts (docs/api/homes.md).
struct CountRoutes: Sendable {
    /// The most tokens of one request.
    static let batchSize = 50

    /// No further guild is asked after this time, which is shorter than a request waits for its turn.
    private static let timeLimit = Duration.seconds(4)

    let homes: HomeSignIn
    /// By address. A home needs more requests the more people it has, so it takes turns instead of having a rate limit.
    private let requests = FairQueue<[UInt8]>(
        .init(running: 4, runningPerOwner: 1, waiting: 256, waitingPerOwner: 16, wait: .seconds(5)))

    init(homes: HomeSignIn) { self.homes = homes }

    private static let summary: Schema = [
        "guilds": .list(["id": .id, "name": .text, "icon": .nullable(.text), "unread": .bool, "mentions": .integer]),
        "direct_mentions": .integer,
    ]

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/auth/home/counts", "Read counts for a home server", access: .anyone,
            body: ["tokens": .list(.text, 1, Self.batchSize)],
            response: ["counts": .list(.either(Self.summary, .choice("refused", "unknown", "unavailable")))]
        ) { request in
            var body = BodyReader(try await request.json(limit: 16 << 10))
            let tokens = body.require("tokens", body.list("tokens", count: 1...Self.batchSize)) ?? []
            try body.finish()
            let hashes = tokens.map { Digest.sha256(($0.stringValue ?? "").utf8) }
            return try await requests.run(for: request.context.clientAddress.limitingPrefix) {
                .secret(["counts": .array(try await counts(of: hashes))])
            }
        }
        Route(
            .post, "/auth/home/revoke", "End a home server's token", access: .anyone, limit: .refresh,
            body: ["token": .text]
        ) { request in
            let token = try FormReader.only("token", of: await request.json(limit: 16 << 10))
            try await homes.tokens.revoke(Digest.sha256(token.utf8))
            return .noContent
        }
        Route(
            .patch, "/users/@me/home", "Share counts with the home server", access: .person,
            body: ["shares_counts": .bool]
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
        let summaries = try await summaries(of: allowed.values.compactMap(\.userID))
        return hashes.map { hash in
            guard let holder = allowed[hash] else { return holders[hash] == nil ? "unknown" : "refused" }
            guard let userID = holder.userID else { return UnreadSummary().json }
            return summaries[userID]?.json ?? "unavailable"
        }
    }

    /// Goes person by person, so that most are finished when the time is up. The others are missing, like those whose guild has failed.
    private func summaries(of userIDs: [UserID]) async throws -> [UserID: UnreadSummary] {
        guard !userIDs.isEmpty else { return [:] }
        let (database, deadline) = (homes.system.database, ContinuousClock.now + Self.timeLimit)
        let direct = try await UnreadChannels(database).directMentions(of: userIDs)
        var guilds: [UserID: [Guild]] = [:]
        var members: [GuildID: [UserID]] = [:]
        for userID in userIDs {
            let own = try await Memberships(database).guilds(of: userID, limit: Memberships.personLimit)
            guilds[userID] = own
            for guild in own { members[guild.id, default: []].append(userID) }
        }
        // A guild is asked once for all its members, because the people of one home tend to share theirs. Nil if that failed.
        var asked: [GuildID: [UserID: UnreadSummary.Entry]?] = [:]
        var summaries: [UserID: UnreadSummary] = [:]
        people: for (userID, own) in guilds.sorted(by: { $0.value.count < $1.value.count }) {
            var summary = UnreadSummary()
            summary.directMentions = direct[userID] ?? 0
            for guild in own {
                if asked[guild.id] == nil, ContinuousClock.now < deadline {
                    asked[guild.id] = .some(try? await entries(of: members[guild.id] ?? [], in: guild))
                }
                guard let entries = asked[guild.id] ?? nil else { continue people }
                if let entry = entries[userID] { summary.guilds.append(entry) }
            }
            summaries[userID] = summary
        }
        return summaries
    }

    private func entries(of userIDs: [UserID], in guild: Guild) async throws -> [UserID: UnreadSummary.Entry] {
        var visible: [UserID: Set<ChannelID>] = [:]
        for userID in userIDs {
            let access = try await unlessHidden {
                try await homes.services.access(of: userID, in: guild.id, channels: .all)
            }
            visible[userID] = access.map { Set($0.channels.keys) }
        }
        let (store, now) = (UnreadChannels(homes.system.database), homes.system.now())
        let all = try await store.among(Set(visible.values.joined()), of: guild.id, for: Array(visible.keys))
        let unread = Dictionary(grouping: all.filter { visible[$0.userID]?.contains($0.path[0]) == true }, by: \.userID)
        let settings = unread.isEmpty ? [:] : try await store.settings(of: Array(unread.keys), for: guild.id)
        return visible.keys.reduce(into: [:]) { entries, userID in
            entries[userID] = .init(guild, unread: unread[userID] ?? [], settings: settings[userID] ?? [:], at: now)
        }
    }
}
