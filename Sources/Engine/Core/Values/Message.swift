/// A message as it is stored (protocol 6.5). Users are referred to by id and passed in when it is written.
public struct Message: Sendable, Equatable {
    public var id: MessageID
    public var channelID: ChannelID
    /// Nil in a direct conversation.
    public var guildID: GuildID?
    public var authorID: UserID
    public var kind: MessageKind
    public var content: String
    public var editedAt: Timestamp?
    public var tts: Bool
    public var pinned: Bool
    public var mentionEveryone: Bool
    public var mentions: [UserID]
    public var mentionRoles: [RoleID]
    public var attachments: [Attachment]
    /// An array; the addresses in it as `FileAddress` stores them.
    public var embeds: JSON
    /// An array; the addresses in it as `FileAddress` stores them.
    public var components: JSON
    /// The poll object; nil where there is none.
    public var poll: JSON?
    /// Of a forward: what was forwarded, as it was then. An array; the addresses in it as `FileAddress` stores them.
    public var snapshots: JSON
    public var stickerIDs: [Snowflake]
    /// Those of `stickerIDs` as they were when it was sent. Versions without stickers stored ids that name nothing.
    public var stickers: [Sticker.Item] = []
    public var flags: Int
    /// A string or a whole number, as the sender gave it.
    public var nonce: JSON?
    public var reference: MessageReference?
    public var webhookID: WebhookID?
    public var applicationID: ApplicationID?
    /// The author of a webhook's message.
    public var face: WebhookProfile?
    /// Of an answer to an interaction: an object with the members `interaction` and `interaction_metadata`.
    public var interaction: JSON?
    /// Of a call's message: who took part, and when it ended.
    package var call: MessageCall?
    /// When it was sent, if its id was ahead of the clock, or it has been moved.
    package var sentAt: Timestamp?
    /// Of an automatic copy: the channels whose words it shows. Only their readers read it.
    package var sources: [ChannelID] = []
    /// Whether a copy is written whole, because its reader has been checked. It is never stored.
    package var isRevealed = false
    /// The channel's number of its creation.
    public var seq: SequenceNumber
    /// The epoch of `seq`.
    public var epoch: Epoch

    public init(
        id: MessageID, channelID: ChannelID, guildID: GuildID? = nil, authorID: UserID, kind: MessageKind = .plain,
        content: String = "", editedAt: Timestamp? = nil, tts: Bool = false, pinned: Bool = false,
        mentionEveryone: Bool = false, mentions: [UserID] = [], mentionRoles: [RoleID] = [],
        attachments: [Attachment] = [], embeds: JSON = .array([]), components: JSON = .array([]),
        poll: JSON? = nil, snapshots: JSON = .array([]), stickerIDs: [Snowflake] = [], flags: Int = 0,
        nonce: JSON? = nil, reference: MessageReference? = nil, webhookID: WebhookID? = nil,
        applicationID: ApplicationID? = nil, seq: SequenceNumber, epoch: Epoch
    ) {
        self.id = id
        self.channelID = channelID
        self.guildID = guildID
        self.authorID = authorID
        self.kind = kind
        self.content = content
        self.editedAt = editedAt
        self.tts = tts
        self.pinned = pinned
        self.mentionEveryone = mentionEveryone
        self.mentions = mentions
        self.mentionRoles = mentionRoles
        self.attachments = attachments
        self.embeds = embeds
        self.components = components
        self.poll = poll
        self.snapshots = snapshots
        self.stickerIDs = stickerIDs
        self.flags = flags
        self.nonce = nonce
        self.reference = reference
        self.webhookID = webhookID
        self.applicationID = applicationID
        self.seq = seq
        self.epoch = epoch
    }

    /// When it was sent.
    public var createdAt: Timestamp {
        sentAt ?? id.timestamp
    }

    /// Keeps the true time of a new message whose id is ahead of the clock.
    package mutating func date(at now: Timestamp) {
        guard createdAt.microseconds - now.microseconds > ClockVote.tolerance else { return }
        sentAt = Timestamp(milliseconds: now.milliseconds)
    }

    /// Whether it is this user's to delete and to take along. A filter's alert names its subject as the author, but belongs to
    /// the moderators.
    public func belongs(to userID: UserID) -> Bool { authorID == userID && kind != .autoModerationAction }

    /// The text that may mention somebody.
    public var mentioningText: String { content.isEmpty ? ComponentForm.text(of: components) : content }

    /// The files that it shows in its embeds and components; all others are listed.
    public var filesInside: Set<AttachmentID> { FileAddress.files(attachments, shownIn: embeds, components) }

    /// Whether there is nothing to be seen.
    public var isEmpty: Bool {
        MessageFields.isBlank(content) && embeds == .array([]) && components == .array([]) && poll == nil
            && snapshots == .array([]) && attachments.isEmpty && stickerIDs.isEmpty
    }

    /// Refuses one of components alone (`IS_COMPONENTS_V2`) that has something else besides.
    public func checkComponentsAreAlone(withPoll: Bool = false) throws(APIError) {
        guard flags & MessageLimits.componentsFlag != 0 else { return }
        var errors = FormErrors()
        let others = [
            ("content", !content.isEmpty), ("embeds", embeds != .array([])), ("sticker_ids", !stickerIDs.isEmpty),
            ("poll", withPoll || poll != nil),
        ]
        for (name, isThere) in others where isThere {
            errors.add(
                [name], code: "MESSAGE_CANNOT_USE_LEGACY_FIELDS_WITH_COMPONENTS_V2",
                message: "The '\(name)' field cannot be used when using MessageFlags.IS_COMPONENTS_V2")
        }
        try errors.check()
    }
}
