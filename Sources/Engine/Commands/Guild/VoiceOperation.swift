import FluxCluster

/// An operation on a guild's voice states or live stages. The raw value is its number between nodes.
public enum VoiceOperation: UInt8, Sendable, CaseIterable {
    /// Of a user.
    case state = 1
    /// Of a user. Body: `channel_id`, `suppress`, `request_to_speak_timestamp`.
    case updateState = 2
    /// Of a channel. Body: `topic`.
    case stage = 3
    case openStage = 4
    case updateStage = 5
    case closeStage = 6
    /// Of the guild: the `channels` of CHANNEL_INFO.
    case channelInfo = 7

    package var isRead: Bool { self == .state || self == .stage || self == .channelInfo }

    /// The first wire version that knows it.
    var since: WireVersion { self == .channelInfo ? .v7 : .voice }
}
