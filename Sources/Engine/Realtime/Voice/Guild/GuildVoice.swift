import FluxCore
import FluxStore

/// The voice states that were announced; `VoiceCoordinator` decides them. Members see those of the channels that they may view.
struct GuildVoice: GuildSubject {
    private(set) var states: [UserID: VoiceState] = [:]
    private var startTimes = VoiceStartTimes()

    static func body(of voice: VoiceState, _ state: inout GuildState) -> [UInt8] {
        voice.encoded(in: state.id, member: state.fullBody(of: voice.userID))
    }

    /// Takes over a committed state and returns its events.
    static func show(_ voice: VoiceState, at now: Timestamp, _ state: inout GuildState) -> [GuildEvent] {
        guard !state.isDeleted, state.isMember(voice.userID) else { return [] }
        state.voice.startTimes.move(from: state.voice.states[voice.userID]?.channelID, to: voice.channelID, at: now)
        state.voice.states[voice.userID] = voice.channelID == nil ? nil : voice
        guard let channelID = voice.channelID ?? voice.formerChannelID else { return [] }
        var events = [event(voice, for: .viewers(of: channelID), &state)]
        if let former = voice.formerChannelID,
            state.channels[former]?.overwrites != state.channels[channelID]?.overwrites
        {
            // To those who cannot see the new channel, the user has left.
            let behind = state.viewers(of: former, butNot: channelID)
            if !behind.isEmpty { events.append(event(voice.ended, for: .users(behind), &state)) }
        }
        return events
    }

    /// Shows a member leaving voice before they leave the guild, because libraries need the member in the event.
    static func remove(member userID: UserID, _ state: inout GuildState) -> [GuildEvent] {
        guard let voice = state.voice.states.removeValue(forKey: userID), let channelID = voice.channelID else {
            return []
        }
        state.voice.startTimes.move(from: channelID, to: nil, at: voice.wishedAt)
        return [event(voice.ended, for: .viewers(of: channelID), &state)]
    }

    private static func event(_ voice: VoiceState, for audience: Audience, _ state: inout GuildState) -> GuildEvent {
        GuildEvent(.voiceStateUpdate, body: body(of: voice, &state), audience: audience, subject: voice.userID)
    }

    static func events(of channel: Channel, isRevealed: Bool, _ state: inout GuildState) -> [StreamEvent] {
        guard channel.kind.hasVoice else { return [] }
        return state.voice.states.values.filter { $0.channelID == channel.id }.map {
            StreamEvent(
                kind: .voiceStateUpdate, body: body(of: isRevealed ? $0 : $0.ended, &state), intents: .guildVoiceStates,
                subject: $0.userID)
        }
    }

    func states(in visibility: ChannelVisibility) -> [VoiceState] {
        states.values.filter { $0.channelID.map(visibility.contains) ?? false }
    }

    /// The `channels` of CHANNEL_INFO. Flux has no status of voice channels.
    func channelInfo(for userID: UserID, _ state: inout GuildState) -> JSON {
        let visibility = state.visibility(of: userID)
        return .array(
            state.orderedChannels.filter { $0.kind.hasVoice && visibility?.contains($0.id) == true }.map { channel in
                let start = startTimes[channel.id].map { JSON(Int($0.microseconds / 1_000_000)) }
                return ["id": JSON(channel.id), "status": .null, "voice_start_time": start ?? .null]
            })
    }

    static func writeOpening(
        for userID: UserID, in visibility: ChannelVisibility, to writer: inout JSONWriter, _ state: inout GuildState
    ) {
        writer.key("voice_states")
        writer.beginArray()
        for voice in state.voice.states(in: visibility) { writer.raw(voice.encoded(in: state.id)) }
        writer.endArray()
    }

    static func load(_ loaded: LoadedGuild, _ state: inout GuildState) {
        for voice in loaded.voiceStates.compactMap(VoiceState.init(stored:))
        where voice.channelID != nil && state.isMember(voice.userID) {
            state.voice.states[voice.userID] = voice
            state.voice.startTimes.move(from: nil, to: voice.channelID, at: voice.wishedAt)
        }
    }
}
