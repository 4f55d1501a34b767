import FluxCommands
import FluxCore
import FluxStore

/// Lists a person's unread keyword hits, and tells open clients when they change (docs/api/push.md).
public struct KeywordFeature: Feature {
    public let tag = "Users"
    private let services: Services
    private let database: Database
    private let hits: KeywordHits
    private let announcer: KeywordAnnouncer

    public init(services: Services, database: Database, connectedUsers: @escaping PruneFeature.ConnectedUsers) {
        (self.services, self.database, hits) = (services, database, KeywordHits(database))
        announcer = KeywordAnnouncer(services: services, database: database, connectedUsers: connectedUsers)
    }

    public var jobs: [Job] {
        [
            Job("keywords.announce", every: .seconds(1)) { try await announcer.round() }
                .onChange(in: database, routineToo: true),
            Job("keywords.purge", every: .seconds(3_600)) { try await hits.purge() },
        ]
    }

    public var routes: [Route] {
        Route(
            .get, "/users/@me/keyword-hits", "List unread keyword hits", access: .person,
            response: .list(["guild_id": .id, "channel_id": .id, "message_ids": .list(.id)]),
            notes: """
                It lists up to \(KeywordHits.countLimit) messages for each channel, the newest first, from each keyword's last
                \(KeywordHits.searchLimit) hits in a guild.
                """
        ) { request in
            let listed = try await unread(of: request.caller.userID).map { one -> JSON in
                [
                    "guild_id": JSON(one.guild), "channel_id": JSON(one.channel),
                    "message_ids": .array(one.messages.map { JSON($0) }),
                ]
            }
            return .json(.array(listed))
        }.needing(.seven)
    }

    /// Access is asked last, so the list has nothing that is newer than a loss of it (I7).
    private func unread(of user: UserID) async throws -> [KeywordHits.Unread] {
        let unread = try await hits.unread(of: user, at: .now())
        guard !unread.isEmpty else { return [] }
        let access = await GuildAccess(of: user, in: Array(Set(unread.map(\.guild))), services)
        guard access.unavailable.isEmpty else { throw APIError.serviceUnavailable }
        var readable = ReadableChannels()
        for visible in access.visible.values { readable.add(visible, of: user) }
        let channels = try await hits.channels(among: unread.map(\.channel), in: readable)
        return unread.filter { channels.contains($0.channel) }
    }
}
