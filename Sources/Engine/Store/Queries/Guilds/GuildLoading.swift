import FluxCore

/// Loads whole guilds when their actors are activated.
///
/// A guild's parts are read one after the other. They belong together all the same: the new owner reads after its acquisition has
/// committed, and nobody else can commit a change of the guild from then on.
public struct GuildLoading: Sendable {
    private typealias RowsByPart = [GuildPart: [Row]]

    /// A small guild has fewer rows than this in each part.
    static let smallLimit = 250

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The guild, in one round trip whatever its size; nil if there is none, or none any more.
    /// - Parameter isKept: loads only a deleted guild that can be restored.
    public func load(_ id: GuildID, isKept: Bool = false) async throws(StoreError) -> LoadedGuild? {
        let parts = GuildPart.allCases.filter { $0 != .members }
        let kept = isKept ? Statement(Self.keptRow, [.id(id)]) : nil
        let answers = try await database.transaction(
            [Statement(Self.members, [.id(id)]), Statement(Database.lookUpSettings)]
                + parts.map { ($0 == .guild ? kept : nil) ?? $0.statement(of: [id], limit: .max) })
        var rows = Dictionary(uniqueKeysWithValues: zip(parts, answers.dropFirst(2).map { Array($0) }))
        rows[.members] = Array(answers[0])
        return try Self.read(rows)
    }

    /// The small guilds among these, in one round trip. A large guild is left out, because it would hold up the others.
    /// - Parameter ids: must differ.
    public func loadSmall(_ ids: [GuildID]) async throws(StoreError) -> [GuildID: LoadedGuild] {
        var loaded: [GuildID: LoadedGuild] = [:]
        for (id, parts) in try await rows(of: ids, limit: Self.smallLimit)
        where parts.values.allSatisfy({ $0.count < Self.smallLimit }) {
            loaded[id] = try Self.read(parts)
        }
        return loaded
    }

    /// The guild's own row, if it exists.
    package func find(_ id: GuildID) async throws(StoreError) -> Guild? {
        try await database.run(Statement(Self.row, [.id(id)])).first.map(Guild.columns.read)
    }

    /// The guilds that have this id or name.
    package func ids(called name: String) async throws(StoreError) -> [GuildID] {
        try await database.run(Statement(Self.called, [.text(name)])).first?.ids(0) ?? []
    }

    /// The guild's roles and one channel's overwrites.
    package func permissions(in channel: ChannelID, of id: GuildID) async throws(StoreError) -> ([Role], [Overwrite]) {
        let answers = try await database.lookUp([
            Statement(Self.guildRoles, [.id(id)]), Statement(Self.channelOverwrites, [.id(id), .id(channel)]),
        ])
        return (try answers[0].map(Role.columns.read), try answers[1].map(OverwriteRow.read).map(\.overwrite))
    }

    private static let called = PreparedQuery(
        "guildLoading.called",
        "SELECT ARRAY(SELECT id FROM guilds WHERE $1 IN (name, id::text) AND deleted_at IS NULL ORDER BY id LIMIT 20)",
        [.text])

    private static let guildRoles = PreparedQuery(
        "guildLoading.guildRoles", "SELECT \(Role.columns) FROM roles r WHERE r.guild_id = $1", [.int8])

    private static let channelOverwrites = PreparedQuery(
        "guildLoading.channelOverwrites",
        "SELECT \(OverwriteRow.columns) FROM overwrites o WHERE o.guild_id = $1 AND o.channel_id = $2", [.int8, .int8])

    // Planned for its guild: if that has most of the server's users, one pass over them is cheaper than a look-up for each.
    private static let members = PreparedQuery(
        "guildLoading.allMembers",
        """
        SELECT \(GuildMember.columns) FROM members m JOIN users u ON u.id = m.user_id
        WHERE m.guild_id = $1 LIMIT \(Guild.maximumMembers)
        """, [.int8])

    private static let row = PreparedQuery(
        "guildLoading.row", "SELECT \(Guild.columns) FROM guilds g WHERE g.id = $1 AND g.deleted_at IS NULL", [.int8])

    private static let keptRow = PreparedQuery(
        "guildLoading.keptRow", "SELECT \(columns) FROM guilds g WHERE g.id = $1 AND g.is_kept", [.int8])

    /// Returns the rows of these guilds, at most `limit` for each part.
    private func rows(of ids: [GuildID], limit: Int) async throws(StoreError) -> [GuildID: RowsByPart] {
        let answers = try await database.lookUp(GuildPart.allCases.map { $0.statement(of: ids, limit: limit) })
        var guilds: [GuildID: RowsByPart] = [:]
        for (part, answer) in zip(GuildPart.allCases, answers) {
            for (id, rows) in try answer.byWanted() { guilds[id, default: [:]][part] = rows }
        }
        return guilds
    }

    static let columns = Columns<(Guild, invites: Int, bans: Int, version: Int64)> { row in
        func count(_ table: String) -> Int { row["(SELECT count(*) FROM \(table) WHERE guild_id = g.id)"] }
        return (row.read(Guild.columns), count("invites"), count("bans"), row["g.version"])
    }

    private static func read(_ rows: RowsByPart) throws(StoreError) -> LoadedGuild? {
        guard let row = rows[.guild]?.first else { return nil }
        let (guild, invites, bans, version) = try columns.read(row)
        var loaded = LoadedGuild(
            guild: guild, roles: [], channels: [], members: [], inviteCount: invites, banCount: bans,
            version: UInt64(bitPattern: version))
        for part in GuildPart.allCases { try part.read(rows[part] ?? [], into: &loaded) }
        return loaded
    }
}
