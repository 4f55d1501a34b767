import FluxCluster

/// An operation on a guild's voice states or live stages. The raw value is its number between nodes.
public enum VoiceOperation: UInt8, Sendable, CaseIterable {
    /// Of a user.
    case state = 1
    /// Of a user. Body: `channel_id`, `suppress`, `request_to_speak_timestamp`.
    case updateState
    /// Of a channel. Body: `topic`.
    case stage, openStage, updateStage, closeStage
    /// Of the guild: the `channels` of CHANNEL_INFO.
    case channelInfo

    package var isRead: Bool { self == .state || self == .stage || self == .channelInfo }

    /// The first wire version that knows it.
    var since: WireVersion { self == .channelInfo ? WireVersion(rawValue: 7) : .voice }
}

extension WireVersion {
    /// The first version with voice.
    package static let voice = WireVersion(rawValue: 4)
}
