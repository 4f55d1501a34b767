import FluxCore

/// A bot as a guild's integration. Bot, application and integration have one id.
public struct BotIntegration: Sendable, Equatable {
    public let bot: User
    /// The application's.
    public private(set) var name: String
    private var icon: String?
    private var description = ""

    /// Of a bot whose application has not been read.
    public init(bot: User) {
        self.bot = bot
        name = bot.username
    }

    /// The integrations of these bots, in one query.
    public static func load(_ botIDs: [UserID], from database: Database) async throws(StoreError) -> [UserID: Self] {
        var integrations: [UserID: Self] = [:]
        for row in try await database.run(Statement(query, [.ids(botIDs)])) {
            var integration = Self(bot: try UserRow.read(row, from: 3))
            (integration.name, integration.icon) = (try row.text(0), try row.optionalText(1))
            integration.description = try row.text(2)
            integrations[integration.bot.id] = integration
        }
        return integrations
    }

    /// The integration object.
    public var json: JSON {
        let application: JSON = [
            "id": JSON(bot.id), "name": .string(name), "icon": icon.map(JSON.string) ?? .null,
            "description": .string(description), "summary": "", "type": .null, "bot": .written { bot.write(to: &$0) },
        ]
        let account: JSON = ["id": JSON(bot.id), "name": .string(bot.username)]
        return [
            "id": JSON(bot.id), "type": "discord", "name": .string(name), "enabled": true, "account": account,
            "application": application, "scopes": ["bot", "applications.commands"],
        ]
    }

    private static let query = PreparedQuery(
        "integrations.load",
        """
        SELECT a.name, a.icon, a.description, \(UserRow.columns) FROM applications a JOIN users u ON u.id = a.id
        WHERE a.id = ANY ($1)
        """, [.int8Array])
}
