/// The kinds of channels (protocol 6.4); the raw value is the `type` of the wire.
public enum ChannelKind: Int, Sendable, CaseIterable {
    case text = 0
    case directMessage = 1
    case voice = 2
    case groupDirectMessage = 3
    case category = 4
    case news = 5
    case newsThread = 10
    case publicThread = 11
    case privateThread = 12
    case stage = 13
    case forum = 15
    case media = 16

    /// Whether channels of this kind hold posts in place of messages.
    public var isForum: Bool { self == .forum || self == .media }

    /// Whether members can talk there.
    public var hasVoice: Bool { self == .voice || self == .stage }

    /// Whether channels of this kind are threads of another channel.
    public var isThread: Bool { self == .newsThread || self == .publicThread || self == .privateThread }

    /// Whether channels of this kind belong to a guild.
    public var isOfGuild: Bool {
        switch self {
        case .text, .voice, .stage, .category, .news, .newsThread, .publicThread, .privateThread, .forum, .media: true
        case .directMessage, .groupDirectMessage: false
        }
    }

    /// Whether messages can be sent there.
    public var holdsMessages: Bool {
        self != .category && !isForum
    }
}
