import FluxCluster
import FluxCore

/// One user's place in a voice channel, a stage or a call. Op 4 is such a state too: the one that a session wishes for.
struct VoiceState: Sendable, Equatable {
    /// The user has let an encoder stream into this channel (protocol 9.8).
    struct Encoder: Equatable {
        /// The login whose key may do that.
        var loginID: LoginID
        /// The user's stream is the encoder's.
        var isLive = false
    }

    var userID: UserID
    var session: SessionKey
    /// Nil: the user has left.
    var channelID: ChannelID?
    /// The channel in which viewers saw the user before this state.
    var formerChannelID: ChannelID?
    /// The time of the last op 4, by the clock of the user's owner. Of a person's two states the later one stays.
    var wishedAt = Timestamp(microseconds: 0)
    var selfMute = false
    var selfDeaf = false
    var selfVideo = false
    var selfStream = false
    var mute = false
    var deaf = false
    var suppress = false
    var requestedToSpeakAt: Timestamp?
    var encoder: Encoder?
    /// The seat's `botNode`. Only a stored row has it.
    var botNode: NodeID?
    /// Only a state that waits to be announced has it.
    var cause: EventCause?

    var isStreaming: Bool { selfVideo || selfStream }

    /// The state after leaving.
    var ended: VoiceState {
        var state = self
        (state.channelID, state.requestedToSpeakAt) = (nil, nil)
        (state.selfVideo, state.selfStream, state.suppress) = (false, false, false)
        state.encoder = nil
        return state
    }

    /// The state once its encoder has stopped. The encoder may start again.
    var withIdleEncoder: VoiceState {
        var state = self
        if encoder?.isLive == true { state.selfStream = false }
        state.encoder?.isLive = false
        return state
    }

    /// The same, but it may not.
    var withoutEncoder: VoiceState {
        var state = withIdleEncoder
        state.encoder = nil
        return state
    }

    /// The state without anything that the rights forbid.
    func fitted(to rights: VoiceRights) -> VoiceState {
        var state = self
        (state.mute, state.deaf) = (rights.mute, rights.deaf)
        if !rights.isStage { state.suppress = !rights.permissions.contains(.speak) }
        if !rights.permissions.contains(.requestToSpeak) { state.requestedToSpeakAt = nil }
        if !rights.permissions.contains(.stream) || rights.isStage && state.suppress {
            (state.selfVideo, state.selfStream, state.encoder) = (false, false, nil)
        }
        return state
    }

    func grant(bitrate: Int) -> MediaGrant {
        var grant = MediaGrant()
        grant.speaks = !(selfMute || mute || suppress)
        grant.hears = !(selfDeaf || deaf)
        (grant.showsCamera, grant.showsScreen, grant.bitrate) = (selfVideo, selfStream, bitrate)
        (grant.playsScreenSound, grant.isSuppressed) = (selfStream && !mute, suppress)
        return grant
    }

    /// The voice state object. - Parameter member: the member object, encoded.
    func encoded(in guildID: GuildID?, member: [UInt8]? = nil) -> [UInt8] {
        var writer = JSONWriter()
        writer.beginObject()
        writer.field("guild_id", guildID)
        writeFields(to: &writer)
        if let member { writer.field("member", raw: member) }
        writer.endObject()
        return writer.bytes
    }

    private func writeFields(to writer: inout JSONWriter) {
        writer.field("user_id", userID)
        writer.field("session_id", session.description)
        writer.field("channel_id", channelID)
        writer.field("self_mute", selfMute)
        writer.field("self_deaf", selfDeaf)
        writer.field("self_video", selfVideo)
        writer.field("self_stream", selfStream)
        writer.field("mute", mute)
        writer.field("deaf", deaf)
        writer.field("suppress", suppress)
        writer.field("request_to_speak_timestamp", requestedToSpeakAt)
        if let encoder { writer.field("encoder", encoder.isLive ? "live" : "allowed") }
    }
}

/// Postgres and other nodes get the same JSON.
extension VoiceState: WireField {
    var stored: JSON {
        .written { writer in
            writer.beginObject()
            writeFields(to: &writer)
            writer.field("former_channel_id", formerChannelID)
            writer.field("wished_at", wishedAt.microseconds)
            if let botNode { writer.field("bot_node", Int(botNode.rawValue)) }
            if let encoder { writer.field("encoder_login_id", encoder.loginID) }
            writer.endObject()
        }
    }

    init?(stored json: JSON) {
        guard let userID = json["user_id"]?.snowflakeValue,
            let session = json["session_id"]?.stringValue.flatMap({ SessionKey($0) })
        else { return nil }
        func flag(_ key: String) -> Bool { json[key]?.boolValue ?? false }
        self.init(
            userID: userID, session: session, channelID: json["channel_id"]?.snowflakeValue,
            formerChannelID: json["former_channel_id"]?.snowflakeValue,
            wishedAt: Timestamp(microseconds: Int64(json["wished_at"]?.intValue ?? 0)),
            selfMute: flag("self_mute"), selfDeaf: flag("self_deaf"), selfVideo: flag("self_video"),
            selfStream: flag("self_stream"),
            mute: flag("mute"), deaf: flag("deaf"), suppress: flag("suppress"),
            requestedToSpeakAt: json["request_to_speak_timestamp"]?.stringValue.flatMap { Timestamp(iso8601: $0) })
        botNode = json["bot_node"]?.intValue.flatMap { UInt16(exactly: $0) }.flatMap { NodeID(rawValue: $0) }
        encoder = json["encoder_login_id"]?.snowflakeValue.map {
            Encoder(loginID: $0, isLive: json["encoder"]?.stringValue == "live")
        }
    }

    func encode(to writer: inout WireWriter) { writer.value(stored) }

    init(from reader: inout WireReader) throws(WireError) {
        guard let state = VoiceState(stored: try reader.value()) else { throw .malformed("no voice state") }
        self = state
    }
}
