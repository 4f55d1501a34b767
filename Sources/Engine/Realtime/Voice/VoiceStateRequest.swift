import FluxCluster
import FluxCore

/// An op 4 on its way from the session, through its user, to the guild or the DM.
struct VoiceStateRequest: WireStruct, Equatable {
    var state: VoiceState
    var guildID: GuildID?
    /// The client wants a new VOICE_SERVER_UPDATE, even in the same channel.
    var reconnects = false
    var isBot = false

    /// Nil for a wish to leave that names no guild.
    var host: VoiceHost? { guildID.map(VoiceHost.guild) ?? state.channelID.map(VoiceHost.direct) }

    /// The `d` of VOICE_REFUSAL.
    func refusal(_ error: APIError) -> [UInt8] {
        let body: JSON = [
            "session_id": .string(state.session.description), "channel_id": state.channelID.map { JSON($0) } ?? .null,
            "code": JSON(error.code), "message": .string(error.message),
        ]
        return body.encoded()
    }
}

extension VoiceStateRequest {
    /// Reads the `d` of op 4; nil if it is none.
    init?(_ body: JSON, of userID: UserID, session: SessionKey) {
        var reader = BodyReader(body)
        func flag(_ key: String) -> Bool { reader.bool(key).value ?? false }
        let state = VoiceState(
            userID: userID, session: session, channelID: reader.snowflake("channel_id").value,
            selfMute: flag("self_mute"), selfDeaf: flag("self_deaf"), selfVideo: flag("self_video"),
            selfStream: flag("self_stream"))
        self.init(state: state, guildID: reader.snowflake("guild_id").value, reconnects: flag("reconnect"))
        guard reader.has("channel_id"), reader.errors.entries.isEmpty else { return nil }
    }
}
