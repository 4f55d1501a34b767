import FluxCore

/// Writes imported messages into a channel that is served. They have no place in its log: their stored seq is negative, and reads as 0.
///
/// The channel's actor must have reserved their ids first (`HistoryOperation.announce`).
package struct HistoryAdditions: Sendable {
    private let channel: ChannelID
    private let database: Database

    package init(in channel: ChannelID, _ database: Database) {
        self.channel = channel
        self.database = database
    }

    /// The id up to which the actor has reserved; 0 if it has not.
    package func reserved() async throws(StoreError) -> MessageID {
        try await database.run(Statement(Queries.reserved, [.id(channel)])).first?.optionalID(0) ?? MessageID(0)
    }

    /// The messages that stand, without a post's first.
    package func replyCount(upTo last: MessageID) async throws(StoreError) -> Int {
        try await database.run(Statement(Queries.replyCount, [.id(channel), .id(last)])).first?.integer(0) ?? 0
    }

    /// Gives these messages the flag HAS_THREAD. Returns the newest that lacked it.
    package func markStarters(_ ids: [MessageID]) async throws(StoreError) -> MessageID? {
        try await database.run(Statement(Queries.markStarters, [.id(channel), .ids(ids)])).first?.optionalID(0)
    }

    /// The actor's own statements. They also outdate the channel's public pages, which notice only new messages by themselves.
    package static func reserve(upTo id: MessageID, in channel: ChannelID) -> [Statement] {
        [.setNewestPost(id, in: channel), Statement(Queries.outdatePages, [.id(channel)])]
    }

    /// What an import changes, in any channels.
    package struct Changes: Sendable {
        package var new: [ImportedMessage] = []
        /// Stored messages in a new form, each with the `editedAt` that it must still have.
        package var changed: [(message: Message, editedAt: Timestamp?)] = []
        /// Reactions of stored messages. An emoji that the message has here is left as it is.
        package var reacted: [ImportedMessage] = []

        package init() {}

        package var messages: [Message] { (new + reacted).map(\.message) + changed.map(\.message) }
    }

    /// The statements of one transaction.
    package static func write(_ changes: Changes, guild: GuildID) -> [Statement] {
        let (new, changed) = (changes.new, changes.changed)
        var statements: [Statement] = []
        let rows = new.map { past in
            var message = past.message
            (message.seq, message.epoch) = (-message.id.signed, 1)
            return MessageRow(message)
        }
        if !rows.isEmpty { statements.append(LaneStatements.insertMessages(rows)) }
        for past in new {
            guard let moment = past.pinnedAt else { continue }
            statements.append(.pin(past.message.id, channelID: past.message.channelID, at: moment))
        }
        for (message, editedAt) in changed {
            statements.append(
                Statement(
                    Queries.update,
                    [
                        .id(message.channelID), .id(message.id), .text(message.content),
                        MessageExtras.encode(message).map(SQLValue.bytes) ?? .null,
                        .timestamp(message.editedAt), .ids(message.mentions), .timestamp(editedAt),
                    ]))
        }
        let additions = (new + changes.reacted).flatMap(\.reactionRows)
        if !additions.isEmpty {
            statements.append(Statement(Queries.react, LaneStatements.addReactions(additions).parameters))
        }
        let (all, written) = (changes.messages, new.map(\.message) + changed.map(\.message))
        func places(_ messages: [Message]) -> [SQLValue] {
            [.ids(messages.map(\.channelID)), .ids(messages.map(\.id))]
        }
        if !all.isEmpty { statements.append(Statement(Queries.applyClaims, places(all) + [.id(guild)])) }
        return statements + (written.isEmpty ? [] : [Statement(Queries.outdateSearch, places(written))])
    }

    /// SQL for `reserved`. A floor that retention has left comes with a seq, and so keeps the head too.
    static func reservedID(in channel: String) -> String {
        """
        greatest((SELECT id FROM messages WHERE channel_id = \(channel) ORDER BY id DESC LIMIT 1),
            (SELECT last_message_id FROM channel_floors WHERE channel_id = \(channel) AND seq > 0))
        """
    }

    private enum Queries {
        static let reserved = PreparedQuery("historyAdditions.reserved", "SELECT \(reservedID(in: "$1"))", [.int8])

        static let replyCount = PreparedQuery(
            "historyAdditions.replyCount",
            "SELECT count(*) FROM messages WHERE channel_id = $1 AND id <= $2 AND id <> $1 AND deleted_seq IS NULL",
            [.int8, .int8])

        static let markStarters = PreparedQuery(
            "historyAdditions.markStarters",
            """
            WITH marked AS (
                UPDATE messages SET flags = flags | 32
                WHERE channel_id = $1 AND id = ANY ($2) AND flags & 32 = 0 AND deleted_seq IS NULL RETURNING id)
            SELECT max(id) FROM marked
            """, [.int8, .int8Array])

        static let outdatePages = PreparedQuery(
            "historyAdditions.outdatePages",
            """
            SELECT outdate_pages(c.id, p.channel_id) FROM channels c JOIN publications p ON p.channel_id IN (c.id, c.parent_id)
            WHERE c.id = $1
            """, [.int8])

        static let update = PreparedQuery(
            "historyAdditions.update",
            """
            UPDATE messages SET content = $3, extras = $4, edited_at = $5, mentions = nullif($6, '{}'), former_mentions = NULL
            WHERE channel_id = $1 AND id = $2 AND deleted_seq IS NULL AND edited_at IS NOT DISTINCT FROM $7
            """, [.int8, .int8, .text, .bytea, .timestamptz, .int8Array, .timestamptz])

        static let react = PreparedQuery(
            "historyAdditions.react",
            """
            INSERT INTO reactions (channel_id, message_id, user_id, emoji, seq, emoji_animated)
            SELECT * FROM unnest($1, $2, $3, $4, $5, $6) AS new (channel, message, person, emoji, seq, animated)
            WHERE (SELECT true FROM reactions r WHERE channel_id = new.channel AND message_id = new.message
                AND r.emoji = new.emoji COLLATE "C" LIMIT 1) IS NULL
            ON CONFLICT DO NOTHING
            """, [.int8Array, .int8Array, .int8Array, .textArray, .int8Array, .boolArray])

        static let applyClaims = PreparedQuery(
            "historyAdditions.applyClaims",
            "SELECT apply_claims($3, channel, min(id), max(id)) FROM unnest($1, $2) AS m (channel, id) GROUP BY channel",
            [.int8Array, .int8Array, .int8])

        // The indexer locks its cursors in the same order.
        static let outdateSearch = PreparedQuery(
            "historyAdditions.outdateSearch",
            """
            SELECT outdate_search(channel, array_agg(id)) FROM unnest($1, $2) AS m (channel, id)
            GROUP BY channel ORDER BY channel
            """, [.int8Array, .int8Array])
    }
}
