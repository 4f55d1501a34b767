import FluxCommands
import FluxCore
import FluxStore

/// The voice states that were announced, which `VoiceCoordinator` decides, and the statuses of voice channels.
/// Members see those of the channels that they may view.
struct GuildVoice {
    private(set) var states: [UserID: VoiceState] = [:]
    private var startTimes = VoiceStartTimes()
    var statuses: [ChannelID: VoiceStatus] = [:]

    func isOccupied(_ channelID: ChannelID) -> Bool { startTimes[channelID] != nil }

    private static func body(of voice: VoiceState, _ state: inout GuildState) -> [UInt8] {
        voice.encoded(in: state.id, member: state.fullBody(of: voice.userID))
    }

    /// Takes over a committed state and returns its events.
    static func show(_ voice: VoiceState, at now: Timestamp, _ state: inout GuildState) -> [GuildEvent] {
        guard !state.isDeleted, state.isMember(voice.userID) else { return [] }
        state.voice.startTimes.move(from: state.voice.states[voice.userID]?.channelID, to: voice.channelID, at: now)
        state.voice.states[voice.userID] = voice.channelID == nil ? nil : voice
        guard let channelID = voice.channelID ?? voice.formerChannelID else { return [] }
        var events: [GuildEvent] = []
        if let former = voice.formerChannelID,
            state.channels[former]?.overwrites != state.channels[channelID]?.overwrites
        {
            // To those who cannot see the new channel, the user has left.
            events.append(event(voice.ended, for: .onlyViewers(of: former, notOf: channelID), &state))
        }
        return events + [event(voice, for: .viewers(of: channelID), &state)]
    }

    private static func event(_ voice: VoiceState, for audience: Audience, _ state: inout GuildState) -> GuildEvent {
        GuildEvent(.voiceStateUpdate, body: body(of: voice, &state), audience: audience, subject: voice.userID)
    }

    func states(in visibility: ChannelVisibility) -> [VoiceState] {
        states.values.filter { $0.channelID.map(visibility.contains) ?? false }
    }

    /// The `channels` of CHANNEL_INFO.
    private func channelInfo(for userID: UserID, _ state: inout GuildState) -> JSON {
        let visibility = state.visibility(of: userID)
        return .array(
            state.orderedChannels.filter { $0.kind.hasVoice && visibility?.contains($0.id) == true }.map { channel in
                let start = startTimes[channel.id].map { JSON(Int($0.microseconds / 1_000_000)) }
                let status = statuses[channel.id].map { JSON.string($0.text) }
                return ["id": JSON(channel.id), "status": status ?? .null, "voice_start_time": start ?? .null]
            })
    }

    static let hooks = GuildSubject(
        kind: .voice,
        load: { loaded, state in
            state.voice.statuses = loaded.voiceStatuses.filter { state.channels[$0.key] != nil }
            for voice in loaded.voiceStates.compactMap(VoiceState.init(stored:))
            where voice.channelID != nil && state.isMember(voice.userID) {
                state.voice.states[voice.userID] = voice
                state.voice.startTimes.move(from: nil, to: voice.channelID, at: voice.wishedAt)
            }
        },
        channelDeletion: { channelID, state in
            state.voice.statuses[channelID] == nil
                ? [] : [.subject(VoiceStatusChange(channelID: channelID, status: nil))]
        },
        // Shows a member leaving voice before they leave the guild, because libraries need the member in the event.
        memberRemoval: { userID, state in
            guard let voice = state.voice.states.removeValue(forKey: userID), let channelID = voice.channelID else {
                return []
            }
            state.voice.startTimes.move(from: channelID, to: nil, at: voice.wishedAt)
            return [event(voice.ended, for: .viewers(of: channelID), &state)]
        },
        channelEvents: { channel, isRevealed, state in
            guard channel.kind.hasVoice else { return [] }
            var events = state.voice.states.values.filter { $0.channelID == channel.id }.map {
                StreamEvent(
                    kind: .voiceStateUpdate, body: body(of: isRevealed ? $0 : $0.ended, &state),
                    intents: .guildVoiceStates,
                    subject: $0.userID)
            }
            if let status = state.voice.statuses[channel.id] {
                let body = statusBody(isRevealed ? status.text : nil, of: channel.id, in: state.id)
                events.append(StreamEvent(kind: .voiceChannelStatusUpdate, body: body.encoded(), intents: .guilds))
            }
            return events
        },
        writeOpening: { _, visibility, writer, state in
            writer.list("voice_states", of: state.voice.states(in: visibility)) { $1.raw($0.encoded(in: state.id)) }
            let shown = state.voice.statuses.filter { visibility.contains($0.key) }
            writer.field("voice_statuses", JSON.array(shown.map { statusBody($1.text, of: $0, in: state.id) }))
        })

    // MARK: Changes over REST (protocol 9.6)

    func plan(
        _ operation: VoiceOperation, _ id: Snowflake, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        if operation == .channelInfo {
            return GuildPlan(
                reply: CommandReply(status: 200, body: channelInfo(for: request.callerID, &state).encoded()))
        }
        if operation == .occupants {
            let shown = state.visibility(of: request.callerID).map(states(in:)) ?? []
            return .list(of: shown.sorted { $0.wishedAt < $1.wishedAt }) { voice, writer in
                writer.object {
                    $0.field("user_id", voice.userID)
                    $0.field("channel_id", voice.channelID)
                }
            }
        }
        if operation == .setStatus { return try setStatus(of: id, request, &state) }
        if operation == .reviewStatuses { return GuildPlan(changes: dueStatusChanges, reply: .nothing) }
        guard operation == .state || operation == .updateState else {
            return try state.stages.plan(operation, in: id, request, &state)
        }
        guard let voice = states[id], let channelID = voice.channelID,
            let held = try? state.checkedPermissions(of: request.callerID, in: channelID, at: request.now)
        else { throw .unknownVoiceState }
        if operation == .state {
            return GuildPlan(reply: CommandReply(status: 200, body: Self.body(of: voice, &state)))
        }
        let command = try stageCommand(for: voice, in: channelID, held: held, request, state)
        return GuildPlan(reply: .nothing, voiceCommands: [id: command])
    }

    private func stageCommand(
        for voice: VoiceState, in channelID: ChannelID, held: Permissions, _ request: GuildRequest, _ state: GuildState
    ) throws(APIError) -> VoiceCommand {
        let isOwn = voice.userID == request.callerID
        var reader = request.reader
        let named = reader.snowflake("channel_id").value
        let suppress = reader.bool("suppress").value
        let requested = isOwn ? reader.timestamp("request_to_speak_timestamp") : .absent
        try reader.finish()
        guard named ?? channelID == channelID else { throw .unknownVoiceState }
        guard state.channels[channelID]?.kind == .stage else { throw .wrongChannelKind }
        if !isOwn || voice.suppress && suppress == false, !held.contains(.muteMembers) { throw .missingPermissions }
        if requested.value != nil, !held.contains(.requestToSpeak) { throw .missingPermissions }
        var requestedAt = suppress == nil ? voice.requestedToSpeakAt : nil
        // The server's time, so that nobody jumps the queue.
        requested.map { _ in request.now }.apply(to: &requestedAt)
        return .stage(channelID, suppress: suppress ?? voice.suppress, requestedAt: requestedAt)
    }

    /// The permissions by which a moderator mutes, deafens or moves a member: those in the member's voice channel, if there is one.
    func voicePowers(
        of actor: ActingMember, over userID: UserID, at now: Timestamp, _ state: inout GuildState
    ) -> Permissions {
        guard let channelID = states[userID]?.channelID else { return actor.permissions }
        return state.permissions(of: actor.userID, in: channelID, at: now)
    }

    /// Adds a move, or without a channel a disconnection, to the plan of a member's change.
    func move(
        _ userID: UserID, to channelID: ChannelID?, _ request: GuildRequest, in plan: inout GuildPlan,
        _ state: inout GuildState
    ) throws(APIError) {
        guard let voice = states[userID], voice.channelID != channelID else { return }
        var options: JSON = ["count": "1"]
        if let channelID {
            let rights = try state.voiceRights(of: request.callerID, in: channelID, at: request.now)
            guard rights.permissions.contains(.moveMembers) else { throw .missingPermissions }
            options = ["count": "1", "channel_id": JSON(channelID)]
        }
        plan.voiceCommands[userID] = channelID.map { .move(to: $0) } ?? .disconnect
        let entry = AuditEntry(
            id: try request.mint(), guildID: state.id, action: channelID == nil ? .memberDisconnect : .memberMove,
            userID: request.callerID,
            targetID: userID, options: options, reason: request.reason)
        plan.changes.append(.audited(entry))
    }
}
