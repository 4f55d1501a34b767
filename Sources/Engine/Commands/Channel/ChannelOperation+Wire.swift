import FluxCluster
import FluxCore

extension ChannelOperation.Page: WireCodable {
    enum Tag: UInt8, CaseIterable {
        case newest, before, after, around
    }

    public func encode(to writer: inout WireWriter) {
        switch self {
        case .newest: writer.variant(Tag.newest)
        case .before(let cursor): writer.variant(Tag.before, cursor)
        case .after(let cursor): writer.variant(Tag.after, cursor)
        case .around(let cursor): writer.variant(Tag.around, cursor)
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
        case move = 65
        case setRinging = 70
        case streamPreview, setStreamPreview, encoder
        case imports = 80
        case checkFileReader = 85
        case restoreMessages = 95
        case setPostHidden
    }

    public func encode(to writer: inout WireWriter) {
        switch self {
        case .get: writer.variant(Tag.get)
        case .send(let attachments): writer.variant(Tag.send, attachments)
        case .sendScheduled(let id, let revision, let attachments):
            writer.variant(Tag.sendScheduled, id, revision, attachments)
        case .edit(let id, let attachments): writer.variant(Tag.edit, id, attachments)
        case .delete(let id): writer.variant(Tag.delete, id)
        case .bulkDelete: writer.variant(Tag.bulkDelete)
        case .history(let page, let limit): writer.variant(Tag.history, page, limit)
        case .message(let id): writer.variant(Tag.message, id)
        case .checkFileReader: writer.variant(Tag.checkFileReader)
        case .typing: writer.variant(Tag.typing)
        case .addReaction(let id, let emoji): writer.variant(Tag.addReaction, id, emoji)
        case .removeReaction(let id, let emoji, let userID): writer.variant(Tag.removeReaction, id, emoji, userID)
        case .clearReactions(let id, let emoji): writer.variant(Tag.clearReactions, id, emoji)
        case .listReactions(let id, let emoji, let after, let limit):
            writer.variant(Tag.listReactions, id, emoji, after, limit)
        case .pins(let before, let limit, let legacy): writer.variant(Tag.pins, before, limit, legacy)
        case .setRinging(let rings): writer.variant(Tag.setRinging, rings)
        case .streamPreview(let userID): writer.variant(Tag.streamPreview, userID)
        case .setStreamPreview: writer.variant(Tag.setStreamPreview)
        case .encoder(let operation): writer.variant(Tag.encoder, operation.rawValue)
        case .crosspost(let operation): writer.variant(Tag.crosspost, operation)
        case .changeGroup(let change): writer.variant(Tag.changeGroup, change)
        case .pin(let id): writer.variant(Tag.pin, id)
        case .unpin(let id): writer.variant(Tag.unpin, id)
        case .events(let after, let limit, let epoch): writer.variant(Tag.events, after, limit, epoch)
        case .onBehalf(let sender, let operation): writer.variant(Tag.onBehalf, sender, operation)
        case .vote(let id): writer.variant(Tag.vote, id)
        case .voters(let id, let answer, let after, let limit): writer.variant(Tag.voters, id, answer, after, limit)
        case .closePoll(let id): writer.variant(Tag.closePoll, id)
        case .expunge(let id, let file): writer.variant(Tag.expunge, id, file)
        case .expungeMany(let ids): writer.variant(Tag.expungeMany, ids)
        case .expire(let ids): writer.variant(Tag.expire, ids)
        case .restoreMessages(let id): writer.variant(Tag.restoreMessages, id)
        case .setPostHidden(let id, let isHidden): writer.variant(Tag.setPostHidden, id, isHidden)
        case .showPreviews(let id, let editedAt, let links): writer.variant(Tag.showPreviews, id, editedAt, links)
        case .createPost(let id, let attachments): writer.variant(Tag.createPost, id, attachments)
        case .imports(let operation, let id): writer.variant(Tag.imports, operation.rawValue, id)
        case .move(let id, let postID, let files, let copies): writer.variant(Tag.move, id, postID, files, copies)
        case .posts(let ids): writer.variant(Tag.posts, ids)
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
        case .checkFileReader: self = .checkFileReader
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
        case .restoreMessages: self = .restoreMessages(after: try reader.value())
        case .setPostHidden: self = .setPostHidden(try reader.value(), try reader.bool())
        case .showPreviews:
            self = .showPreviews(try reader.value(), editedAt: try reader.optional(), links: try reader.list())
        case .sendScheduled:
            self = .sendScheduled(try reader.value(), revision: try reader.signed(), attachments: try reader.list())
        case .changeGroup: self = .changeGroup(try reader.value())
        case .crosspost: self = .crosspost(try reader.value())
        case .createPost: self = .createPost(try reader.value(), attachments: try reader.list())
        case .move:
            self = .move(
                try reader.value(), to: try reader.value(), files: try reader.list(), copies: try reader.list())
        case .posts: self = .posts(try reader.list())
        case .imports: self = .imports(try reader.numbered(), try reader.value())
        case .setRinging: self = .setRinging(try reader.bool())
        case .streamPreview: self = .streamPreview(try reader.value())
        case .setStreamPreview: self = .setStreamPreview
        case .encoder: self = .encoder(try reader.numbered())
        }
    }
}
