/// The kinds of messages (protocol 6.5); the raw value is the `type` of the wire.
public enum MessageKind: Int, Sendable {
    case plain = 0
    case recipientAdded = 1
    case recipientRemoved = 2
    case call = 3
    case channelNameChanged = 4
    case channelIconChanged = 5
    case pinned = 6
    case joined = 7
    case channelFollowed = 12
    case threadCreated = 18
    case reply = 19
    case slashCommand = 20
    case threadStarter = 21
    case contextCommand = 23
    case autoModerationAction = 24
    case pollResult = 46
    /// Only in Flux: a message of the mentioned user has become the post that the reference names.
    case messageMoved = 200

    /// Whether somebody has written it. The others tell of what was done in the channel.
    public var isSentByPeople: Bool {
        switch self {
        case .plain, .reply, .slashCommand, .contextCommand: true
        default: false
        }
    }
}
