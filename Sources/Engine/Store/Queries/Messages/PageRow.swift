import FluxCore

/// A message's row in a page of history. Its size is known before it is decoded.
struct PageRow: Sendable {
    /// The columns of `messages m`. Postgres leaves out extras of more than `largest` bytes, without even fetching them.
    static func columns(largest: String) -> String {
        let extras = "CASE WHEN octet_length(m.extras) <= \(largest) THEN m.extras END"
        return "\(MessageColumns.columns(extras: extras)), octet_length(m.extras)"
    }

    private let row: Row
    let id: MessageID
    private let extrasSize: Int?
    /// `Messages.size`.
    let size: Int
    /// Whether its extras were left out.
    let isCut: Bool

    init(_ row: Row) throws(StoreError) {
        let at = Positions.shared
        self.row = row
        id = try row.id(.position(at.id))
        extrasSize = try row.optionalInt(.position(at.extrasSize)).map { Int($0) }
        size = try row.byteCount(.position(at.content)) + (extrasSize ?? 0)
        isCut = try extrasSize == nil ? false : row.isNull(.position(at.extras))
    }

    static func all(in results: some Sequence<Rows>) throws(StoreError) -> [PageRow] {
        var all: [PageRow] = []
        for rows in results {
            all.reserveCapacity(all.count + rows.count)
            for row in rows { all.append(try PageRow(row)) }
        }
        return all
    }

    /// The row must not be cut.
    /// - Parameter accounts: gets those that the message shows. Taking them from the result would copy it.
    func message(
        in channelID: ChannelID, guildID: GuildID?, accounts: inout Set<UserID>
    ) throws(StoreError) -> PageMessage {
        guard extrasSize == nil else {
            let message = try MessageColumns.read(row, guildID: guildID).message
            message.addAccounts(to: &accounts)
            return .other(message)
        }
        let at = Positions.shared
        var text = TextMessage(id: id, channelID: channelID, authorID: try row.id(.position(at.author)))
        text.kind = MessageKind(rawValue: try row.integer(.position(at.kind))) ?? .plain
        text.content = try row.text(.position(at.content))
        text.editedAt = try row.optionalTimestamp(.position(at.editedAt))
        text.tts = try row.bool(.position(at.tts))
        text.pinned = try row.bool(.position(at.pinned))
        text.mentionEveryone = try row.bool(.position(at.everyone))
        if try !row.isNull(.position(at.mentions)) { text.mentions = try row.ids(.position(at.mentions)) }
        if try !row.isNull(.position(at.roles)) { text.mentionRoles = try row.ids(.position(at.roles)) }
        text.flags = try row.integer(.position(at.flags))
        if try !row.isNull(.position(at.nonce)) { text.nonce = .some(try row.parsed(.position(at.nonce))) }
        text.seq = max(0, try row.int(.position(at.seq)))
        text.epoch = try row.int(.position(at.epoch))
        accounts.insert(text.authorID)
        accounts.formUnion(text.mentions)
        return .text(text)
    }

    /// Where `MessageColumns` has each column. Reading one that it lacks throws.
    private struct Positions {
        static let shared = Positions()
        private static func of(_ name: String) -> Int { MessageColumns.columns.names.firstIndex(of: name) ?? -1 }

        let id = of("m.id"), author = of("m.author_id"), kind = of("m.kind"), content = of("m.content")
        let editedAt = of("m.edited_at"), tts = of("m.tts"), pinned = of("m.pinned_at IS NOT NULL")
        let everyone = of("m.mention_everyone"), mentions = of("m.mentions"), roles = of("m.mention_roles")
        let flags = of("m.flags"), nonce = of("m.nonce"), seq = of("m.seq"), epoch = of("m.epoch")
        let extras = of("m.extras"), extrasSize = MessageColumns.columns.fields.count
    }
}
