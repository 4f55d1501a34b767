import FluxCluster
import FluxCore

extension ChannelOperation.Page: WireCodable {
    enum Tag: UInt8, CaseIterable {
        case newest, before, after, around
    }

    public func encode(to writer: inout WireWriter) {
        switch self {
        case .newest: writer.variant(Tag.newest, since: .oldest)
        case .before(let cursor): writer.variant(Tag.before, cursor, since: .oldest)
        case .after(let cursor): writer.variant(Tag.after, cursor, since: .oldest)
        case .around(let cursor): writer.variant(Tag.around, cursor, since: .oldest)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.numbered() as Tag {
        case .newest: self = .newest
        case .before: self = .before(try reader.value())
        case .after: self = .after(try reader.value())
        case .around: self = .around(try reader.value())
        }
    }
}

extension ChannelOperation: WireCodable {
    enum Tag: UInt8, CaseIterable {
        case get = 1
        case send, edit, delete, bulkDelete, history, message, typing, addReaction, removeReaction, clearReactions
        case listReactions, pins, pin, unpin, events, onBehalf, vote, voters, closePoll, expunge, expungeMany, expire
        case showPreviews = 30
        case sendScheduled = 35
        case changeGroup = 40
        case crosspost = 50
        case createPost = 60
        case posts
        case setRinging = 70
        case streamPreview, setStreamPreview, encoder
        case imports = 80
    }

    public func encode(to writer: inout WireWriter) {
        switch self {
        case .get: writer.variant(Tag.get, since: .oldest)
        case .send(let attachments): writer.variant(Tag.send, attachments, since: .oldest)
        case .sendScheduled(let id, let revision, let attachments):
            writer.variant(Tag.sendScheduled, id, revision, attachments, since: .oldest)
        case .edit(let id, let attachments): writer.variant(Tag.edit, id, attachments, since: .oldest)
        case .delete(let id): writer.variant(Tag.delete, id, since: .oldest)
        case .bulkDelete: writer.variant(Tag.bulkDelete, since: .oldest)
        case .history(let page, let limit): writer.variant(Tag.history, page, limit, since: .oldest)
        case .message(let id): writer.variant(Tag.message, id, since: .oldest)
        case .typing: writer.variant(Tag.typing, since: .oldest)
        case .addReaction(let id, let emoji): writer.variant(Tag.addReaction, id, emoji, since: .oldest)
        case .removeReaction(let id, let emoji, let userID):
            writer.variant(Tag.removeReaction, id, emoji, userID, since: .oldest)
        case .clearReactions(let id, let emoji): writer.variant(Tag.clearReactions, id, emoji, since: .oldest)
        case .listReactions(let id, let emoji, let after, let limit):
            writer.variant(Tag.listReactions, id, emoji, after, limit, since: .oldest)
        case .pins(let before, let limit, let legacy): writer.variant(Tag.pins, before, limit, legacy, since: .oldest)
        case .setRinging(let rings): writer.variant(Tag.setRinging, rings, since: .oldest)
        case .streamPreview(let userID): writer.variant(Tag.streamPreview, userID, since: .v16)
        case .setStreamPreview: writer.variant(Tag.setStreamPreview, since: .v16)
        case .encoder(let operation): writer.variant(Tag.encoder, operation.rawValue, since: .v19)
        case .crosspost(let operation): writer.variant(Tag.crosspost, operation, since: .oldest)
        case .changeGroup(let change): writer.variant(Tag.changeGroup, change, since: .oldest)
        case .pin(let id): writer.variant(Tag.pin, id, since: .oldest)
        case .unpin(let id): writer.variant(Tag.unpin, id, since: .oldest)
        case .events(let after, let limit, let epoch): writer.variant(Tag.events, after, limit, epoch, since: .oldest)
        case .onBehalf(let sender, let operation): writer.variant(Tag.onBehalf, sender, operation, since: .oldest)
        case .vote(let id): writer.variant(Tag.vote, id, since: .oldest)
        case .voters(let id, let answer, let after, let limit):
            writer.variant(Tag.voters, id, answer, after, limit, since: .oldest)
        case .closePoll(let id): writer.variant(Tag.closePoll, id, since: .oldest)
        case .expunge(let id, let file): writer.variant(Tag.expunge, id, file, since: .oldest)
        case .expungeMany(let ids): writer.variant(Tag.expungeMany, ids, since: .oldest)
        case .expire(let ids): writer.variant(Tag.expire, ids, since: .oldest)
        case .showPreviews(let id, let editedAt, let links):
            writer.variant(Tag.showPreviews, id, editedAt, links, since: .oldest)
        case .createPost(let id, let attachments): writer.variant(Tag.createPost, id, attachments, since: .oldest)
        case .imports(let operation, let id):
            writer.variant(Tag.imports, operation.rawValue, id, since: operation.since)
        case .posts(let ids): writer.variant(Tag.posts, ids, since: .oldest)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.numbered() as Tag {
        case .get: self = .get
        case .send: self = .send(attachments: try reader.list())
        case .edit: self = .edit(try reader.value(), attachments: try reader.list())
        case .delete: self = .delete(try reader.value())
        case .bulkDelete: self = .bulkDelete
        case .history: self = .history(try reader.value(), limit: try reader.signed())
        case .message: self = .message(try reader.value())
        case .typing: self = .typing
        case .addReaction: self = .addReaction(try reader.value(), try reader.value())
        case .removeReaction: self = .removeReaction(try reader.value(), try reader.value(), try reader.value())
        case .clearReactions: self = .clearReactions(try reader.value(), try reader.optional())
        case .listReactions:
            self = .listReactions(
                try reader.value(), try reader.value(), after: try reader.optional(), limit: try reader.signed())
        case .pins:
            self = .pins(before: try reader.optional(), limit: try reader.signed(), legacy: try reader.bool())
        case .pin: self = .pin(try reader.value())
        case .unpin: self = .unpin(try reader.value())
        case .events:
            self = .events(after: try reader.signed(), limit: try reader.signed(), epoch: try reader.optional())
        case .onBehalf: self = .onBehalf(try reader.value(), try reader.value())
        case .vote: self = .vote(try reader.value())
        case .voters:
            self = .voters(
                try reader.value(), answer: try reader.signed(), after: try reader.optional(),
                limit: try reader.signed())
        case .closePoll: self = .closePoll(try reader.value())
        case .expunge: self = .expunge(try reader.value(), file: try reader.optional())
        case .expungeMany: self = .expungeMany(try reader.list())
        case .expire: self = .expire(try reader.list())
        case .showPreviews:
            self = .showPreviews(try reader.value(), editedAt: try reader.optional(), links: try reader.list())
        case .sendScheduled:
            self = .sendScheduled(try reader.value(), revision: try reader.signed(), attachments: try reader.list())
        case .changeGroup: self = .changeGroup(try reader.value())
        case .crosspost: self = .crosspost(try reader.value())
        case .createPost: self = .createPost(try reader.value(), attachments: try reader.list())
        case .posts: self = .posts(try reader.list())
        case .imports: self = .imports(try reader.numbered(), try reader.value())
        case .setRinging: self = .setRinging(try reader.bool())
        case .streamPreview: self = .streamPreview(try reader.value())
        case .setStreamPreview: self = .setStreamPreview
        case .encoder: self = .encoder(try reader.numbered())
        }
    }
}
