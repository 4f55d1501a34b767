import FluxCluster
import FluxCore

extension ChannelOperation.Page: WireCodable {
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .newest: writer.variant(0)
        case .before(let cursor): writer.variant(1, cursor)
        case .after(let cursor): writer.variant(2, cursor)
        case .around(let cursor): writer.variant(3, cursor)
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

extension ChannelOperation: WireCodable {
    // The numbers of the operations between nodes never change their meaning.
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .get: writer.variant(1)
        case .send(let attachments): writer.variant(2, attachments)
        case .sendScheduled(let id, let revision, let attachments):
            writer.variant(35, id, revision, attachments)
        case .edit(let id, let attachments): writer.variant(3, id, attachments)
        case .delete(let id): writer.variant(4, id)
        case .bulkDelete: writer.variant(5)
        case .history(let page, let limit): writer.variant(6, page, limit)
        case .message(let id): writer.variant(7, id)
        case .typing: writer.variant(8)
        case .addReaction(let id, let emoji): writer.variant(9, id, emoji)
        case .removeReaction(let id, let emoji, let userID): writer.variant(10, id, emoji, userID)
        case .clearReactions(let id, let emoji): writer.variant(11, id, emoji)
        case .listReactions(let id, let emoji, let after, let limit): writer.variant(12, id, emoji, after, limit)
        case .pins(let before, let limit, let legacy): writer.variant(13, before, limit, legacy)
        case .setRinging(let rings): writer.variant(70, rings)
        case .streamPreview(let userID): writer.variant(71, userID, since: .v16)
        case .setStreamPreview: writer.variant(72, since: .v16)
        case .crosspost(let operation): writer.variant(50, operation)
        case .changeGroup(let change): writer.variant(40, change)
        case .pin(let id): writer.variant(14, id)
        case .unpin(let id): writer.variant(15, id)
        case .events(let after, let limit, let epoch): writer.variant(16, after, limit, epoch)
        case .onBehalf(let sender, let operation): writer.variant(17, sender, operation)
        case .vote(let id): writer.variant(18, id)
        case .voters(let id, let answer, let after, let limit): writer.variant(19, id, answer, after, limit)
        case .closePoll(let id): writer.variant(20, id)
        case .expunge(let id, let file): writer.variant(21, id, file)
        case .expungeMany(let ids): writer.variant(22, ids)
        case .expire(let ids): writer.variant(23, ids)
        case .showPreviews(let id, let editedAt, let links): writer.variant(30, id, editedAt, links)
        case .createPost(let id, let attachments): writer.variant(60, id, attachments)
        case .imports(let operation, let id): writer.variant(80, operation.rawValue, id)
        case .posts(let ids): writer.variant(61, ids)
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
        case 80: self = .imports(try reader.numbered(), try reader.value())
        case 70: self = .setRinging(try reader.bool())
        case 71: self = .streamPreview(try reader.value())
        case 72: self = .setStreamPreview
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}
