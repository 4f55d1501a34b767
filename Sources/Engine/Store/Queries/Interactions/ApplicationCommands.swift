import FluxCore

/// Bots' commands, and guilds' rules about them. An application has no actor, so a lock on its row orders the changes.
public struct ApplicationCommands: Sendable {
    private let database: Database

    public init(_ database: Database) { self.database = database }

    public func find(_ id: Snowflake) async throws(StoreError) -> ApplicationCommand? {
        try await database.run(Statement(Queries.find, [.id(id)])).map(Self.read).first
    }

    /// An application's commands for one guild, or its global ones, by growing id.
    public func list(of application: ApplicationID, in guild: GuildID?) async throws(StoreError) -> [ApplicationCommand]
    {
        try await database.run(Statement(Queries.list, [.id(application), .id(guild)])).map(Self.read)
    }

    /// The global and guild commands of the first 50 bots that joined a guild and have any.
    public func offered(in guild: GuildID) async throws(StoreError) -> [ApplicationCommand] {
        try await database.run(Statement(Queries.offered, [.id(guild)])).map(Self.read)
    }

    /// Changes one scope in one transaction, and returns the result of `CommandSet.applying`.
    /// Throws its refusals, and 403/50001 for commands in a guild that the bot is not in.
    public func apply(_ change: CommandSet.Change, of application: ApplicationID, in guild: GuildID?) async throws
        -> [ApplicationCommand]
    {
        let scope: [SQLValue] = [.id(application), .id(guild)]
        return try await database.transaction {
            transaction throws(StoreError) -> Result<[ApplicationCommand], APIError> in
            let rows = try transaction.run([
                Statement(Queries.lock, [.id(application)]), Statement(Queries.lockMember, scope),
                Statement(Queries.list, scope),
            ])
            guard !rows[0].isEmpty else { return .failure(.unknownApplication) }
            let former = try rows[2].map(Self.read)
            let commands: [ApplicationCommand]
            do throws(APIError) {
                commands = try CommandSet(former, of: application, in: guild).applying(change)
            } catch {
                return .failure(error)
            }
            guard guild == nil || !rows[1].isEmpty || commands.isEmpty else { return .failure(.missingAccess) }
            let versions = Set(former.map(\.version))
            let puts = commands.filter { !versions.contains($0.version) }.map {
                Statement(Queries.put, scope + [.id($0.id), .id($0.version), .bytes($0.definition.json.encoded())])
            }
            let gone = Set(former.map(\.id)).subtracting(commands.map(\.id))
            _ = try transaction.run([Statement(Queries.delete, [.ids(gone)])] + puts)
            return .success(commands)
        }.get()
    }

    /// A guild's rules by their id, for one application or for all.
    public func permissions(in guild: GuildID, of application: ApplicationID? = nil) async throws(StoreError)
        -> [Snowflake: CommandPermissions]
    {
        try await database.run(Statement(Queries.permissions, [.id(guild), .id(application)])).byID { row in
            CommandPermissions(
                id: try row.id(0), applicationID: try row.id(1), guildID: guild,
                rules: try row.parsed(2).arrayValue ?? [])
        }
    }

    private static func read(_ row: Row) throws(StoreError) -> ApplicationCommand {
        ApplicationCommand(
            id: try row.id(2), applicationID: try row.id(0), guildID: try row.optionalID(1), version: try row.id(3),
            definition: CommandDefinition(stored: try row.parsed(4)))
    }

    enum Queries {
        static let columns = "application_id, guild_id, id, version, definition"

        static let find = PreparedQuery(
            "botCommands.find", "SELECT \(columns) FROM application_commands WHERE id = $1", [.int8])

        static let list = PreparedQuery(
            "botCommands.list",
            """
            SELECT \(columns) FROM application_commands
            WHERE application_id = $1 AND (guild_id = $2 OR guild_id IS NULL AND $2 IS NULL) ORDER BY id
            """, [.int8, .int8])

        static let offered = PreparedQuery(
            "botCommands.offered",
            """
            SELECT \(columns) FROM application_commands WHERE (guild_id IS NULL OR guild_id = $1) AND application_id IN (
                SELECT m.user_id FROM members m WHERE m.guild_id = $1 AND EXISTS (
                    SELECT FROM application_commands c WHERE c.application_id = m.user_id AND (c.guild_id IS NULL OR c.guild_id = $1))
                ORDER BY m.joined_at LIMIT 50)
            ORDER BY id
            """, [.int8])

        static let lock = PreparedQuery(
            "botCommands.lock", "SELECT id FROM applications WHERE id = $1 FOR NO KEY UPDATE", [.int8])

        // A kick locks the member and then the commands. The same order here rules out a deadlock with its lane.
        static let lockMember = PreparedQuery(
            "botCommands.lockMember", "SELECT user_id FROM members WHERE user_id = $1 AND guild_id = $2 FOR KEY SHARE",
            [.int8, .int8])

        static let put = PreparedQuery(
            "botCommands.put",
            """
            INSERT INTO application_commands (\(columns)) VALUES ($1, $2, $3, $4, $5)
            ON CONFLICT (id) DO UPDATE SET version = $4, definition = $5
            """, [.int8, .int8, .int8, .int8, .bytea])

        static let delete = PreparedQuery(
            "botCommands.delete", "DELETE FROM application_commands WHERE id = ANY ($1)", [.int8Array])

        static let permissions = PreparedQuery(
            "commandPermissions.list",
            "SELECT id, application_id, rules FROM command_permissions WHERE guild_id = $1 AND ($2 IS NULL OR application_id = $2)",
            [.int8, .int8])

        static let putPermissions = PreparedQuery(
            "commandPermissions.put",
            """
            INSERT INTO command_permissions (guild_id, application_id, id, command_id, rules) VALUES ($1, $2, $3, nullif($3, $2), $4)
            ON CONFLICT (guild_id, application_id, id) DO UPDATE SET rules = $4
            """, [.int8, .int8, .int8, .bytea])

        static let deletePermissions = PreparedQuery(
            "commandPermissions.delete",
            "DELETE FROM command_permissions WHERE guild_id = $1 AND application_id = $2 AND id = $3",
            [.int8, .int8, .int8])
    }
}

extension Statement {
    /// Replaces a guild's rules about a command or an application. Without rules the row goes.
    public static func setCommandPermissions(_ permissions: CommandPermissions) -> Statement {
        let key: [SQLValue] = [.id(permissions.guildID), .id(permissions.applicationID), .id(permissions.id)]
        guard !permissions.rules.isEmpty else { return Statement(ApplicationCommands.Queries.deletePermissions, key) }
        return Statement(
            ApplicationCommands.Queries.putPermissions, key + [.bytes(JSON.array(permissions.rules).encoded())])
    }
}
