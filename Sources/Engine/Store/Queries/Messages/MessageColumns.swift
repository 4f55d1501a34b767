import FluxCore

/// A message in a row.
enum MessageColumns {
    /// The columns of `messages m`.
    static let columns = columns(extras: "m.extras")

    /// The same columns, with an expression in place of `extras`.
    static func columns(extras: String) -> Columns<StoredMessage> {
        Columns { row in
            var message = Message(
                id: row["m.id"], channelID: row["m.channel_id"], guildID: nil, authorID: row["m.author_id"],
                kind: MessageKind(rawValue: row["m.kind"]) ?? .plain, content: row["m.content"],
                editedAt: row["m.edited_at"], tts: row["m.tts"], pinned: row["m.pinned_at IS NOT NULL"],
                mentionEveryone: row["m.mention_everyone"], mentions: row["m.mentions"] as [UserID]? ?? [],
                mentionRoles: row["m.mention_roles"] as [RoleID]? ?? [], flags: row["m.flags"], nonce: row["m.nonce"],
                seq: max(0, row["m.seq"]), epoch: row["m.epoch"])
            if let extras = row[extras] as [UInt8]? {
                do throws(StoreError) { try MessageExtras.decode(extras, into: &message) } catch { row.fail(error) }
            }
            return StoredMessage(message: message, deletedSeq: row["m.deleted_seq"])
        }
    }

    /// SQL that tells whether the rows before this one, in `order`, leave some of `budget`. The first row always fits. `octet_length`
    /// reads no large value, so Postgres does not even fetch those that are left out.
    static func fits(_ size: String, within budget: String, order: String) -> String {
        "coalesce(sum(\(size)) OVER (ORDER BY \(order) ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING), 0) <= \(budget)"
    }

    /// The guild is not stored with a message: a channel never changes its own.
    static func read(_ row: Row, from start: Int = 0, guildID: GuildID?) throws(StoreError) -> StoredMessage {
        var stored = try columns.read(row, from: start)
        stored.message.guildID = guildID
        return stored
    }

    /// Every row as a message.
    static func readAll(_ rows: Rows, guildID: GuildID?) throws(StoreError) -> [StoredMessage] {
        try rows.map { row throws(StoreError) in try read(row, guildID: guildID) }
    }

    /// As `readAll`, but off the event loop if the rows are large.
    static func decodeAll(_ rows: Rows, guildID: GuildID?) async throws(StoreError) -> [StoredMessage] {
        try await rows.decoded { rows throws(StoreError) in try readAll(rows, guildID: guildID) }
    }

}
