/// The storage keys of the files that the database names: attachments, pictures, emoji, stickers and sounds.
public struct FilesInUse: Sendable {
    /// The first schema that lists attachments.
    public static let firstSchema = 26
    private static let pageSize = 5_000

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// All keys. Pages are read one after another, so a file that comes or goes meanwhile may be among them or not.
    public func all() async throws(StoreError) -> Set<String> {
        var keys: Set<String> = []
        var position: [SQLValue] = [.int(0), .int(0), .int(0)]
        while true {
            let page = try await database.run(Statement(Queries.attachments, position))
            for row in page {
                keys.insert(try row.text(0))
                position = [.int(try row.int(1)), .int(try row.int(2)), .int(try row.int(3))]
            }
            if page.count < Self.pageSize { break }
        }
        for row in try await database.run(Statement(Queries.others), timeout: .seconds(300)) {
            keys.insert(try row.text(0))
        }
        // A backup also reads databases that have not been upgraded.
        for (table, query) in Queries.laterTables
        where try await database.run(Statement(Queries.hasTable, [.text(table)])).first?.bool(0) == true {
            for row in try await database.run(Statement(query)) { keys.insert(try row.text(0)) }
        }
        return keys
    }

    /// Up to `count` attachments and as many other files, drawn at random.
    public func sample(_ count: Int) async throws(StoreError) -> Set<String> {
        var keys: Set<String> = []
        for row in try await database.run(Statement(Queries.sample, [.int(count)]), timeout: .seconds(300)) {
            keys.insert(try row.text(0))
        }
        return keys
    }

    enum Queries {
        private static let attachmentKey = """
            format('attachments/%s/%s/%s', channel_id, id, left(encode(sha256(convert_to(filename, 'UTF8')), 'hex'), 32))
            """

        // The columns of `is_picture_shown`, the emoji, and the attachments that only forwards still show.
        private static let otherKeys = """
            SELECT format('images/%s/%s', left(right(picture, 32), 2), right(picture, 32)) AS key FROM (
                SELECT unnest(ARRAY[avatar, banner]) FROM users WHERE avatar IS NOT NULL OR banner IS NOT NULL
                UNION SELECT unnest(ARRAY[avatar, banner]) FROM members WHERE avatar IS NOT NULL OR banner IS NOT NULL
                UNION SELECT unnest(ARRAY[icon, splash, banner]) FROM guilds
                UNION SELECT icon FROM roles WHERE icon IS NOT NULL UNION SELECT icon FROM channels WHERE icon IS NOT NULL
                UNION SELECT icon FROM applications UNION SELECT avatar FROM webhooks UNION SELECT picture FROM webhook_pictures
            ) AS shown (picture) WHERE picture IS NOT NULL
            UNION ALL SELECT format('emojis/%s', id) FROM emojis
            UNION ALL SELECT key FROM files WHERE is_left AND holds > 0 AND removal = 0 AND key LIKE 'attachments/%'
            """

        static let attachments = PreparedQuery(
            "filesInUse.attachments",
            """
            SELECT \(attachmentKey), channel_id, message_id, id FROM uploads WHERE (channel_id, message_id, id) > ($1, $2, $3)
            ORDER BY channel_id, message_id, id LIMIT \(pageSize)
            """, [.int8, .int8, .int8])

        static let others = PreparedQuery("filesInUse.others", otherKeys)

        static let hasTable = PreparedQuery("filesInUse.hasTable", "SELECT to_regclass($1) IS NOT NULL", [.text])
        static let laterTables = [
            "guild_events":
                "SELECT format('images/%s/%s', left(right(image, 32), 2), right(image, 32)) FROM guild_events WHERE image IS NOT NULL",
            "stickers": "SELECT format('emojis/%s', id) FROM stickers",
            "soundboard_sounds": "SELECT format('emojis/%s', id) FROM soundboard_sounds",
            "application_emojis": "SELECT format('emojis/%s', id) FROM application_emojis",
            "scheduled_uploads":
                "SELECT key FROM scheduled_uploads JOIN files ON name = id::text WHERE key IS NOT NULL",
        ].map { table, sql in (table, PreparedQuery("filesInUse.\(table)", sql)) }

        static let sample = PreparedQuery(
            "filesInUse.sample",
            """
            SELECT \(attachmentKey) FROM (SELECT * FROM uploads ORDER BY random() LIMIT $1) AS drawn
            UNION ALL (SELECT key FROM (\(otherKeys)) AS others ORDER BY random() LIMIT $1)
            """, [.int4])
    }
}
