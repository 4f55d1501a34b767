import FluxCore

/// The ephemeral messages of the last day. An interaction reaches only those of its own application, person and channel.
public struct EphemeralMessages: Sendable {
    private let database: Database

    public init(_ database: Database) { self.database = database }

    public func find(_ id: MessageID, for interaction: Interaction) async throws(StoreError) -> EphemeralMessage? {
        guard let row = try await database.run(Statement(Queries.find, key(id, interaction))).first else { return nil }
        let content = try row.parsed(0)
        return EphemeralMessage(
            body: content["body"] ?? .null, files: content.elements("files").compactMap(MessageExtras.attachment),
            shown: content["shown"] ?? .null)
    }

    /// Stores a new or an edited message.
    public func put(_ message: EphemeralMessage, as id: MessageID, for interaction: Interaction)
        async throws(StoreError)
    {
        let content: JSON = [
            "body": message.body, "files": .array(message.files.map(MessageExtras.encode)), "shown": message.shown,
        ]
        try await database.run(Statement(Queries.put, key(id, interaction) + [.bytes(content.encoded())]))
    }

    /// Returns whether there was such a message.
    public func delete(_ id: MessageID, for interaction: Interaction) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.delete, key(id, interaction))).affectedCount > 0
    }

    private func key(_ id: MessageID, _ interaction: Interaction) -> [SQLValue] {
        [.id(id), .id(interaction.applicationID), .id(interaction.userID), .id(interaction.channelID)]
    }

    enum Queries {
        static let one = "ephemeral_messages WHERE id = $1 AND application_id = $2 AND user_id = $3 AND channel_id = $4"
        static let key: [SQLType] = [.int8, .int8, .int8, .int8]

        static let find = PreparedQuery("ephemeral.find", "SELECT content FROM \(one)", key)
        static let delete = PreparedQuery("ephemeral.delete", "DELETE FROM \(one)", key)
        static let put = PreparedQuery(
            "ephemeral.put",
            """
            INSERT INTO ephemeral_messages (id, application_id, user_id, channel_id, content) VALUES ($1, $2, $3, $4, $5)
            ON CONFLICT (id) DO UPDATE SET content = $5
            """, key + [.bytea], repeatable: true)
    }
}
