import FluxCluster
import FluxCore

extension ChannelOperation.Page: WireCodable {
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .newest:
            writer.byte(0)
        case .before(let cursor):
            writer.byte(1)
            cursor.encode(to: &writer)
        case .after(let cursor):
            writer.byte(2)
            cursor.encode(to: &writer)
        case .around(let cursor):
            writer.byte(3)
            cursor.encode(to: &writer)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 0: self = .newest
        case 1: self = .before(try reader.value())
        case 2: self = .after(try reader.value())
        case 3: self = .around(try reader.value())
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}

extension WireWriter {
    /// Writes the number of an operation that older nodes do not know.
    fileprivate mutating func numberOfVersion3(_ number: UInt8) {
        require(.v3)
        byte(number)
    }
}

extension ChannelOperation: WireCodable {
    // The numbers of the operations between nodes never change their meaning.
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .get:
            writer.byte(1)
        case .send(let attachments):
            writer.byte(2)
            writer.list(attachments)
        case .sendScheduled(let id, let revision, let attachments):
            writer.require(.v8)
            writer.byte(35)
            writer.value(id)
            writer.signed(revision)
            writer.list(attachments)
        case .edit(let id, let attachments):
            writer.byte(3)
            id.encode(to: &writer)
            writer.list(attachments)
        case .delete(let id):
            writer.byte(4)
            id.encode(to: &writer)
        case .bulkDelete:
            writer.byte(5)
        case .history(let page, let limit):
            writer.byte(6)
            page.encode(to: &writer)
            writer.signed(limit)
        case .message(let id):
            writer.byte(7)
            id.encode(to: &writer)
        case .typing:
            writer.byte(8)
        case .addReaction(let id, let emoji):
            writer.byte(9)
            id.encode(to: &writer)
            emoji.encode(to: &writer)
        case .removeReaction(let id, let emoji, let userID):
            writer.byte(10)
            id.encode(to: &writer)
            emoji.encode(to: &writer)
            userID.encode(to: &writer)
        case .clearReactions(let id, let emoji):
            writer.byte(11)
            id.encode(to: &writer)
            writer.optional(emoji)
        case .listReactions(let id, let emoji, let after, let limit):
            writer.byte(12)
            id.encode(to: &writer)
            emoji.encode(to: &writer)
            writer.optional(after)
            writer.signed(limit)
        case .pins(let before, let limit, let legacy):
            writer.byte(13)
            writer.optional(before)
            writer.signed(limit)
            writer.bool(legacy)
        case .setRinging(let rings):
            writer.require(.voice)
            writer.byte(70)
            writer.bool(rings)
        case .crosspost(let operation):
            writer.byte(50)
            writer.value(operation)
        case .changeGroup(let change):
            writer.byte(40)
            writer.value(change)
        case .pin(let id):
            writer.byte(14)
            id.encode(to: &writer)
        case .unpin(let id):
            writer.byte(15)
            id.encode(to: &writer)
        case .events(let after, let limit, let epoch):
            writer.byte(16)
            writer.signed(after)
            writer.signed(limit)
            writer.optional(epoch)
        case .onBehalf(let sender, let operation):
            writer.numberOfVersion3(17)
            writer.value(sender)
            writer.value(operation)
        case .vote(let id):
            writer.numberOfVersion3(18)
            writer.value(id)
        case .voters(let id, let answer, let after, let limit):
            writer.numberOfVersion3(19)
            writer.value(id)
            writer.signed(answer)
            writer.optional(after)
            writer.signed(limit)
        case .closePoll(let id):
            writer.numberOfVersion3(20)
            writer.value(id)
        case .expunge(let id, let file):
            writer.numberOfVersion3(21)
            writer.value(id)
            writer.optional(file)
        case .expungeMany(let ids):
            writer.require(.v4)
            writer.byte(22)
            writer.list(ids)
        case .expire(let ids):
            writer.require(.retention)
            writer.byte(23)
            writer.list(ids)
        case .showPreviews(let id, let editedAt, let links):
            writer.require(.v6)
            writer.byte(30)
            writer.value(id)
            writer.optional(editedAt)
            writer.list(links)
        case .createPost(let id, let attachments):
            writer.require(.forums)
            writer.byte(60)
            writer.value(id)
            writer.list(attachments)
        case .imports(let operation, let id):
            writer.require(ImportOperation.since)
            writer.byte(80)
            writer.byte(operation.rawValue)
            writer.value(id)
        case .posts(let ids):
            writer.require(.forums)
            writer.byte(61)
            writer.list(ids)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 1: self = .get
        case 2: self = .send(attachments: try reader.list())
        case 3: self = .edit(try reader.value(), attachments: try reader.list())
        case 4: self = .delete(try reader.value())
        case 5: self = .bulkDelete
        case 6: self = .history(try reader.value(), limit: try reader.signed())
        case 7: self = .message(try reader.value())
        case 8: self = .typing
        case 9: self = .addReaction(try reader.value(), try reader.value())
        case 10: self = .removeReaction(try reader.value(), try reader.value(), try reader.value())
        case 11: self = .clearReactions(try reader.value(), try reader.optional())
        case 12:
            self = .listReactions(
                try reader.value(), try reader.value(), after: try reader.optional(), limit: try reader.signed())
        case 13:
            self = .pins(before: try reader.optional(), limit: try reader.signed(), legacy: try reader.bool())
        case 14: self = .pin(try reader.value())
        case 15: self = .unpin(try reader.value())
        case 16:
            self = .events(after: try reader.signed(), limit: try reader.signed(), epoch: try reader.optional())
        case 17: self = .onBehalf(try reader.value(), try reader.value())
        case 18: self = .vote(try reader.value())
        case 19:
            self = .voters(
                try reader.value(), answer: try reader.signed(), after: try reader.optional(),
                limit: try reader.signed())
        case 20: self = .closePoll(try reader.value())
        case 21: self = .expunge(try reader.value(), file: try reader.optional())
        case 22: self = .expungeMany(try reader.list())
        case 23: self = .expire(try reader.list())
        case 30: self = .showPreviews(try reader.value(), editedAt: try reader.optional(), links: try reader.list())
        case 35:
            self = .sendScheduled(try reader.value(), revision: try reader.signed(), attachments: try reader.list())
        case 40: self = .changeGroup(try reader.value())
        case 50: self = .crosspost(try reader.value())
        case 60: self = .createPost(try reader.value(), attachments: try reader.list())
        case 61: self = .posts(try reader.list())
        case 80:
            let number = try reader.byte()
            guard let operation = HistoryOperation(rawValue: number) else { throw .unknownCase(UInt64(number)) }
            self = .imports(operation, try reader.value())
        case 70: self = .setRinging(try reader.bool())
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}
