/// A change of a message as its sender wants it (protocol 5.5). Nil fields stay as they are.
public struct MessageEdit: Sendable, Equatable {
    /// Empty where null was given.
    public var content: String?
    /// An array of embeds, as they are stored.
    public var embeds: JSON?
    public var allowedMentions: AllowedMentions?
    /// An array of components, as they are stored.
    public var components: JSON?
    /// The attachments to keep, by real id, and new files, by placeholder.
    public var attachments: [AttachmentPlaceholder]?
    /// All flags that the message is to have.
    public var flags: Int?
    /// Only the answer that replaces a loading message may bring one.
    public var poll: PollForm?

    public init(
        content: String? = nil, embeds: JSON? = nil, allowedMentions: AllowedMentions? = nil, components: JSON? = nil,
        attachments: [AttachmentPlaceholder]? = nil, flags: Int? = nil
    ) {
        self.content = content
        self.embeds = embeds
        self.allowedMentions = allowedMentions
        self.components = components
        self.attachments = attachments
        self.flags = flags
    }

    /// Reads a body; 400/50035 lists everything that is wrong with it.
    /// - Parameters:
    ///   - messageFlags: those that the message has.
    ///   - contentLimit: the most Unicode scalar values of its text.
    public init(json: JSON, messageFlags: Int = 0, contentLimit: Int = MessageLimits.content) throws(APIError) {
        var reader = BodyReader(json)
        switch reader.string("content", length: 0...contentLimit) {
        case .absent: content = nil
        case .null: content = ""
        case .value(let text): content = text
        }
        embeds = EmbedForm.list(from: &reader)
        allowedMentions = AllowedMentions.read(from: &reader)
        flags = reader.integer("flags", in: 0...Int(Int32.max)).value.map { Self.flags($0, of: messageFlags) }
        components = MessageFields.components(from: &reader, flags: flags ?? messageFlags)
        attachments = AttachmentPlaceholder.list(from: &reader)
        if messageFlags & MessageLimits.loadingFlag != 0 { poll = PollForm.read(from: &reader) }
        try reader.finish()
    }

    /// An edit hides or shows the embeds, and makes a message one of components for good. It changes no other flag.
    private static func flags(_ wanted: Int, of former: Int) -> Int {
        former & ~MessageLimits.suppressEmbedsFlag
            | wanted & (MessageLimits.suppressEmbedsFlag | MessageLimits.componentsFlag)
    }

    /// Whether it changes the text that may mention somebody, of a message with these flags.
    public func changesText(of messageFlags: Int) -> Bool {
        content != nil || components != nil && (flags ?? messageFlags) & MessageLimits.componentsFlag != 0
    }

    /// The permissions that a member needs for this edit.
    /// - Throws: `.systemMessage` or `.notAuthor` where no permission allows it.
    public func permissionsNeeded(on message: Message, by userID: UserID, addsFiles: Bool) throws(APIError)
        -> Permissions
    {
        guard message.kind.isSentByPeople else { throw .systemMessage }
        if message.authorID == userID { return addsFiles ? .attachFiles : [] }
        guard onlyTogglesEmbeds(of: message, addsFiles: addsFiles) else { throw .notAuthor }
        // The response shows the message.
        return [.manageMessages, .readMessageHistory]
    }

    /// Whether the edit at most hides or shows the embeds. Any other edit changes what the message says.
    public func onlyTogglesEmbeds(of message: Message, addsFiles: Bool) -> Bool {
        changesFlagsOnly && !addsFiles && (flags ?? 0) & ~message.flags & MessageLimits.componentsFlag == 0
    }

    /// Whether the body names nothing but flags. Files come beside the body, so this does not count them.
    public var changesFlagsOnly: Bool {
        flags != nil && content == nil && embeds == nil && allowedMentions == nil && components == nil
            && attachments == nil && poll == nil
    }
}
