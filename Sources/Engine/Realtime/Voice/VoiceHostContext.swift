import FluxCore

/// A guild or a DM, as its `VoiceCoordinator` sees it.
protocol VoiceHostContext: Conversation {
    var voiceHost: VoiceHost { get }

    /// The channel to which idle people are moved, and after how long.
    var afk: (channelID: ChannelID, seconds: Int)? { get }

    /// - Throws: the reason why the user may not be in that channel.
    func voiceRights(of userID: UserID, in channelID: ChannelID) throws(APIError) -> VoiceRights

    /// Announces committed states.
    func show(_ states: [VoiceState])

    /// Sends VOICE_SERVER_UPDATE, behind the states that were shown.
    func invite(_ userID: UserID, body: [UInt8])

    /// Called every few seconds while the coordinator exists.
    func voiceRoundPassed()
}

/// The rights of a user who may be in a channel.
struct VoiceRights {
    var channel: Channel
    var permissions: Permissions
    /// Set by a moderator.
    var mute = false
    var deaf = false
    var isBot = false

    var isStage: Bool { channel.kind == .stage }
}
