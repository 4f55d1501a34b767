import FluxCore

/// Who among the subscribers of a stream an event is for.
public enum Audience: Sendable, Equatable {
    /// Every subscriber.
    case everyone
    /// Those who may view the channel at this point of the stream (protocol 7.9).
    case viewers(of: ChannelID)
    /// The sessions of these users.
    case users([UserID])
    /// The sessions of a private thread's readers. Their permissions are those in its parent channel.
    case threadReaders([UserID], parent: ChannelID)
    /// No client: the event only carries a control.
    case nobody

    /// The channel whose permissions count.
    var channel: ChannelID? {
        switch self {
        case .viewers(let channel), .threadReaders(_, let channel): channel
        case .everyone, .users, .nobody: nil
        }
    }

    /// The users whom it names.
    var users: [UserID]? {
        switch self {
        case .users(let users), .threadReaders(let users, _): users
        case .everyone, .viewers, .nobody: nil
        }
    }
}
