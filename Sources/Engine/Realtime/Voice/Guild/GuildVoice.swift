import FluxCore
import FluxStore

/// Members see the voice states and live stages of exactly the channels that they may view.
extension GuildState {
    mutating func body(of state: VoiceState) -> [UInt8] { state.encoded(in: id, member: fullBody(of: state.userID)) }

    /// Takes over a committed state and returns its events.
    mutating func show(_ state: VoiceState, at now: Timestamp) -> [GuildEvent] {
        guard !isDeleted, isMember(state.userID) else { return [] }
        voiceStartTimes.move(from: voiceStates[state.userID]?.channelID, to: state.channelID, at: now)
        voiceStates[state.userID] = state.channelID == nil ? nil : state
        guard let channelID = state.channelID ?? state.formerChannelID else { return [] }
        var events = [event(state, for: .viewers(of: channelID))]
        if let former = state.formerChannelID, channels[former]?.overwrites != channels[channelID]?.overwrites {
            // To those who cannot see the new channel, the user has left.
            let behind = viewers(of: former, butNot: channelID)
            if !behind.isEmpty { events.append(event(state.ended, for: .users(behind))) }
        }
        return events
    }

    /// Shows a member leaving voice before they leave the guild, because libraries need the member in the event.
    mutating func endVoiceState(of userID: UserID) -> [GuildEvent] {
        guard let state = voiceStates.removeValue(forKey: userID), let channelID = state.channelID else { return [] }
        voiceStartTimes.move(from: channelID, to: nil, at: state.wishedAt)
        return [event(state.ended, for: .viewers(of: channelID))]
    }

    private mutating func event(_ state: VoiceState, for audience: Audience) -> GuildEvent {
        GuildEvent(.voiceStateUpdate, body: body(of: state), audience: audience, subject: state.userID)
    }

    /// The events that go with a channel which comes into a member's view, or leaves it.
    mutating func voiceEvents(of channel: Channel, isRevealed: Bool) -> [StreamEvent] {
        guard channel.kind.hasVoice else { return [] }
        var events = voiceStates.values.filter { $0.channelID == channel.id }.map {
            StreamEvent(
                kind: .voiceStateUpdate, body: body(of: isRevealed ? $0 : $0.ended), intents: .guildVoiceStates,
                subject: $0.userID)
        }
        if let stage = stages[channel.id] {
            events.append(
                StreamEvent(
                    kind: isRevealed ? .stageInstanceCreate : .stageInstanceDelete, body: stage.json.encoded(),
                    intents: .guilds))
        }
        return events
    }

    func voiceStates(in visibility: ChannelVisibility) -> [VoiceState] {
        voiceStates.values.filter { $0.channelID.map(visibility.contains) ?? false }
    }

    /// The `channels` of CHANNEL_INFO. Flux has no status of voice channels.
    mutating func channelInfo(for userID: UserID) -> JSON {
        let visibility = visibility(of: userID)
        return .array(
            orderedChannels.filter { $0.kind.hasVoice && visibility?.contains($0.id) == true }.map { channel in
                let start = voiceStartTimes[channel.id].map { JSON(Int($0.microseconds / 1_000_000)) }
                return ["id": JSON(channel.id), "status": .null, "voice_start_time": start ?? .null]
            })
    }

    /// Writes `voice_states` and `stage_instances` of GUILD_CREATE.
    func writeVoice(in visibility: ChannelVisibility, to writer: inout JSONWriter) {
        writer.key("voice_states")
        writer.beginArray()
        for state in voiceStates(in: visibility) { writer.raw(state.encoded(in: id)) }
        writer.endArray()
        writer.field(
            "stage_instances", JSON.array(stages.values.filter { visibility.contains($0.channelID) }.map(\.json)))
    }
}
