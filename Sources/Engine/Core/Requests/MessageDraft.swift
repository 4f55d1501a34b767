/// A message as its sender wants it: the body of a message create, checked by itself (protocol 5.5). What it refers to is
/// checked by the channel.
public struct MessageDraft: Sendable, Equatable {
    /// `message_reference` as it was given.
    public struct Reference: Sendable, Equatable {
        public var kind: MessageReference.Kind
        public var messageID: MessageID
        /// Nil means the channel in which the message is sent.
        public var channelID: ChannelID?
        public var guildID: GuildID?
        /// Whether an unknown target refuses the message; else it is sent without.
        public var failIfNotExists: Bool

        public init(
            kind: MessageReference.Kind = .reply, messageID: MessageID, channelID: ChannelID? = nil,
            guildID: GuildID? = nil, failIfNotExists: Bool = true
        ) {
            self.kind = kind
            self.messageID = messageID
            self.channelID = channelID
            self.guildID = guildID
            self.failIfNotExists = failIfNotExists
        }
    }

    public var content: String
    /// A string or a whole number, to be returned as it came.
    public var nonce: JSON?
    /// Whether a repeat of the nonce answers with the first message.
    public var enforceNonce: Bool
    public var tts: Bool
    /// An array of embeds, as they are stored.
    public var embeds: JSON
    /// Nil where the sender said nothing.
    public var allowedMentions: AllowedMentions?
    public var reference: Reference?
    /// An array of components, as they are stored.
    public var components: JSON
    public var poll: PollForm?
    public var stickerIDs: [Snowflake]
    public var attachments: [AttachmentPlaceholder]
    /// Those of `MessageLimits.senderFlags` that were asked for.
    public var flags: Int
    /// Of a voice message: what its first attachment says.
    public var recording: VoiceRecording?

    public init(
        content: String, nonce: JSON? = nil, enforceNonce: Bool = false, tts: Bool = false, embeds: JSON = .array([]),
        allowedMentions: AllowedMentions? = nil, reference: Reference? = nil, components: JSON = .array([]),
        poll: PollForm? = nil, stickerIDs: [Snowflake] = [], attachments: [AttachmentPlaceholder] = [], flags: Int = 0
    ) {
        self.content = content
        self.nonce = nonce
        self.enforceNonce = enforceNonce
        self.tts = tts
        self.embeds = embeds
        self.allowedMentions = allowedMentions
        self.reference = reference
        self.components = components
        self.poll = poll
        self.stickerIDs = stickerIDs
        self.attachments = attachments
        self.flags = flags
    }

    /// Reads a body; 400/50035 lists everything that is wrong with it.
    /// - Parameter contentLimit: the most Unicode scalar values of its text.
    public init(json: JSON, contentLimit: Int = MessageLimits.content) throws(APIError) {
        var reader = BodyReader(json)
        content = reader.string("content", length: 0...contentLimit).value ?? ""
        nonce = MessageFields.nonce(from: &reader, json["nonce"])
        enforceNonce = reader.bool("enforce_nonce").value ?? false
        tts = reader.bool("tts").value ?? false
        embeds = EmbedForm.list(from: &reader) ?? .array([])
        allowedMentions = AllowedMentions.read(from: &reader)
        reference = Self.reference(from: &reader)
        flags = (reader.integer("flags", in: 0...Int(Int32.max)).value ?? 0) & MessageLimits.senderFlags
        components = MessageFields.components(from: &reader, flags: flags) ?? .array([])
        poll = PollForm.read(from: &reader)
        stickerIDs = reader.snowflakes("sticker_ids", count: 0...MessageLimits.stickers).value ?? []
        attachments = AttachmentPlaceholder.list(from: &reader) ?? []
        if flags & MessageLimits.voiceFlag != 0 {
            recording = json.elements("attachments").first.flatMap(VoiceRecording.init)
        }
        try reader.finish()
    }

    /// The nonce as the text under which repeats are recognised; a number and its decimal form are the same.
    public var nonceText: String? {
        MessageFields.text(ofNonce: nonce)
    }

    private static func reference(from reader: inout BodyReader) -> Reference? {
        reader.part("message_reference") { reference in
            let messageID = reference.require("message_id", reference.snowflake("message_id"))
            let channelID = reference.snowflake("channel_id")
            let type = reference.choice("type", of: [0, 1]).value
            let kind = type.flatMap(MessageReference.Kind.init(rawValue:)) ?? .reply
            // A reply is to a message of the same channel; a forward may be of any.
            if kind == .forward { _ = reference.require("channel_id", channelID) }
            return Reference(
                kind: kind, messageID: messageID ?? Snowflake(0), channelID: channelID.value,
                guildID: reference.snowflake("guild_id").value,
                failIfNotExists: reference.bool("fail_if_not_exists").value ?? true)
        }.value
    }
}
