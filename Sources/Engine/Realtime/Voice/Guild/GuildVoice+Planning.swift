import FluxCommands
import FluxCore

/// The changes of voice states over REST (protocol 9.6).
extension GuildVoice {
    func plan(
        _ operation: VoiceOperation, _ id: Snowflake, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        if operation == .channelInfo {
            return GuildPlan(
                reply: CommandReply(status: 200, body: channelInfo(for: request.callerID, &state).encoded()))
        }
        guard operation == .state || operation == .updateState else {
            return try state.stages.plan(operation, in: id, request, &state)
        }
        guard let voice = states[id], let channelID = voice.channelID,
            let held = try? state.checkedPermissions(of: request.callerID, in: channelID, at: request.now)
        else { throw .unknownVoiceState }
        if operation == .state {
            return GuildPlan(reply: CommandReply(status: 200, body: Self.body(of: voice, &state)))
        }
        var plan = GuildPlan(reply: .nothing)
        plan.voiceCommands[id] = try stageCommand(for: voice, in: channelID, held: held, request, state)
        return plan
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
