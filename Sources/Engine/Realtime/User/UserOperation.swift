import FluxCluster
import FluxCore

/// An operation of a person or bot on their own account: protocol 5.2, 5.3, 9 and 10.3.
public enum UserOperation: Sendable, Equatable {
    /// The own user object.
    case get
    /// Body: the partial own user; images stand as their hashes.
    case updateProfile
    /// The person deletes the account. The edge has asked for the password, and whether they own guilds.
    case delete

    case listRelationships
    /// Asks the peer, whom the edge has found by name, or accepts.
    case requestFriend(UserID)
    /// Body: `type` 1 or none asks or accepts, 2 blocks.
    case setRelationship(UserID)
    case removeRelationship(UserID)
    /// Body: `nickname`.
    case updateRelationship(UserID)

    case listDirectMessages
    /// Body: `recipient_id` or `recipients`.
    case openDirectMessage
    case closeDirectMessage(ChannelID)

    /// Body: `mention_count`, `manual`.
    case acknowledge(ChannelID, MessageID)
    /// Body: `read_states`.
    case acknowledgeMany
    case receipts(ChannelID)

    case settings
    /// Body: the partial settings.
    case updateSettings
    /// Body: the partial settings of a guild.
    case updateGuildSettings(GuildID)
    case note(UserID)
    /// Body: `note`.
    case setNote(UserID)
}

/// One request of somebody to their own account. The actor's key is the caller's id.
public typealias UserCommand = Command<UserOperation>

extension UserOperation: CommandOperation {
    public static let reasonSince = WireVersion(rawValue: 2)

    /// The key is stored with the change (`PerformedCommand`), and a repeat gets the answer of the first try.
    public var needsKeyToRepeat: Bool { isRecorded }

    /// Whether it is stored with its changes that it was carried out. The others read, or say how far the user has read.
    var isRecorded: Bool {
        switch self {
        case .get, .listRelationships, .listDirectMessages, .receipts, .settings, .note, .acknowledge,
            .acknowledgeMany:
            false
        case .updateProfile, .delete, .requestFriend, .setRelationship, .removeRelationship, .updateRelationship,
            .openDirectMessage, .closeDirectMessage, .updateSettings, .updateGuildSettings, .setNote:
            true
        }
    }
}
