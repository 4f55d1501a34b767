import FluxCore

/// An operation on a channel: the messages, reactions and pins of protocol 5.5 and 5.6, and its events (10.5).
public enum ChannelOperation: Sendable, Equatable {
    /// Where a page of history lies.
    public enum Page: Sendable, Hashable {
        case newest
        case before(Snowflake)
        case after(Snowflake)
        case around(Snowflake)
    }

    case get
    /// Body: the message create. The files have been stored by the edge.
    case send(attachments: [Attachment])
    /// Sends the caller's scheduled message, unless it was sent or has another revision. Body: the message create.
    case sendScheduled(Snowflake, revision: Int64, attachments: [Attachment])
    /// Body: the message edit. The new files have been stored by the edge.
    case edit(MessageID, attachments: [Attachment])
    case delete(MessageID)
    /// Body: `messages`.
    case bulkDelete
    case history(Page, limit: Int)
    case message(MessageID)
    /// Succeeds if the caller may read the channel's files. For `Caller.nobody` it is enough that the channel exists.
    /// Body: null, or the id of a file, which is refused if its message is gone.
    case checkFileReader
    case typing

    case addReaction(MessageID, Emoji)
    case removeReaction(MessageID, Emoji, UserID)
    /// All, or those of one emoji.
    case clearReactions(MessageID, Emoji?)
    case listReactions(MessageID, Emoji, after: UserID?, limit: Int)

    /// The old list where `legacy`, else the one of pages.
    case pins(before: Timestamp?, limit: Int, legacy: Bool)
    case pin(MessageID)
    case unpin(MessageID)
    case changeGroup(GroupOperation)
    /// Rings recipients of a call, or stops that. Body: `recipients`.
    case setRinging(Bool)
    /// Reads the still picture of somebody's stream.
    case streamPreview(UserID)
    /// Sets that of the caller's stream. Body: `image`, which the edge has checked.
    case setStreamPreview
    case encoder(EncoderOperation)

    /// Reads the events after a number that the caller holds; `epoch` is that number's.
    case events(after: SequenceNumber, limit: Int, epoch: Epoch?)

    /// Acts for a webhook or an interaction.
    indirect case onBehalf(WebhookSender, SenderOperation)

    /// Body: `answer_ids`.
    case vote(MessageID)
    case voters(MessageID, answer: Int, after: UserID?, limit: Int)
    case closePoll(MessageID)
    case crosspost(CrosspostOperation)

    /// Deletes a message, or one of its files, for a server's administrator. The route has checked that right.
    case expunge(MessageID, file: AttachmentID?)
    /// Deletes up to 100 messages in the same way. Answered with the number of those that were there.
    case expungeMany([MessageID])
    /// Applies the channel's retention to up to 100 messages.
    case expire([MessageID])
    /// From the guild: restores a piece of the messages that it is restoring. Answered with the piece's last id, until none is left.
    case restoreMessages(after: MessageID)
    /// Hides a plugin's post while what it depends on is restorable, or shows it again.
    case setPostHidden(MessageID, Bool)

    /// Gives a message the previews of its links, unless it has been edited since `editedAt` or has other links. Body: the embeds.
    case showPreviews(MessageID, editedAt: Timestamp?, links: [String])

    /// In a forum. Body: the thread, with `message`. The edge has drawn the id and stored the files under it.
    case createPost(ChannelID, attachments: [Attachment])
    /// In a forum: up to 100 of its posts, as `threads`, `members` and `first_messages`.
    case posts([ChannelID])
    /// Makes a message the first one of a new post. Body: `parent_id`, `name` and `applied_tags`.
    /// The edge has drawn the post's id, and has stored `copies` of the message's `files` under it.
    case move(MessageID, to: ChannelID, files: [AttachmentID], copies: [AttachmentID])

    case imports(HistoryOperation, MessageID)
}

/// One request to a channel, of a guild or a direct conversation.
public typealias ChannelCommand = Command<ChannelOperation>

extension ChannelOperation: CommandOperation {
    public var needsKeyToRepeat: Bool {
        switch self {
        // The channel knows a message by its key, also the one that tells of a pin.
        case .send, .pin, .onBehalf: true
        case .changeGroup: true
        case .setRinging, .streamPreview, .setStreamPreview, .encoder, .crosspost, .imports: false
        // Its row goes with the commit of the message.
        case .sendScheduled: false
        // A post is known by its id.
        case .createPost, .posts, .move: false
        case .get, .history, .message, .listReactions, .pins, .events, .voters, .checkFileReader: false
        // These set a state. The edge knows a message that is gone by its tombstone (`Realtime.perform`).
        case .edit, .addReaction, .removeReaction, .clearReactions, .unpin, .delete, .bulkDelete, .typing: false
        case .vote, .closePoll, .expunge, .expungeMany, .expire, .showPreviews: false
        case .restoreMessages, .setPostHidden: false
        }
    }
}

extension ChannelCommand {
    /// The body of a `get` that only precedes a write, to refuse it early. The write's commit checks the lease.
    package static var precheck: JSON { ["precheck": true] }

    /// Whether it succeeds only after a statement of its own has checked the lease. Any other command is checked before it runs.
    package var isFenced: Bool {
        switch operation {
        case .get: body == Self.precheck
        case .history(let page, _): page != .newest
        // An owner that has just been replaced admits only recent readers, whose signatures still open the files.
        case .checkFileReader: true
        case .onBehalf(_, .message), .onBehalf(_, .ephemeral): false
        case .send, .sendScheduled, .onBehalf, .createPost, .edit, .delete, .bulkDelete, .expunge, .expungeMany: true
        case .addReaction, .removeReaction, .clearReactions, .pin, .unpin, .vote, .changeGroup, .move: true
        default: false
        }
    }
}
