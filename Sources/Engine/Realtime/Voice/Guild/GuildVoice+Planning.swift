import FluxCommands
import FluxCore

/// Rights in voice channels, and the changes of voice states over REST (protocol 9.6).
extension GuildState {
    mutating func voiceRights(of userID: UserID, in channelID: ChannelID, at now: Timestamp) throws(APIError)
        -> VoiceRights
    {
        guard !isDeleted else { throw .unknownChannel }
        var held = try checkedPermissions(of: userID, in: channelID, at: now)
        guard let channel = channels[channelID], channel.kind.hasVoice else { throw .wrongChannelKind }
        guard held.contains(.connect), let member = members[userID]?.member else { throw .missingPermissions }
        if let refusal = silence(of: userID, at: now) { throw refusal }
        if channelID == guild.afkChannelID { held.subtract([.speak, .stream]) }
        return VoiceRights(
            channel: channel, permissions: held, mute: member.mute, deaf: member.deaf, isBot: botIDs.contains(userID))
    }

    mutating func plan(_ operation: VoiceOperation, _ id: Snowflake, _ request: GuildRequest) throws(APIError)
        -> GuildPlan
    {
        if operation == .channelInfo {
            return GuildPlan(reply: CommandReply(status: 200, body: channelInfo(for: request.callerID).encoded()))
        }
        guard operation == .state || operation == .updateState else { return try planStage(operation, in: id, request) }
        guard let state = voiceStates[id], let channelID = state.channelID,
            let held = try? checkedPermissions(of: request.callerID, in: channelID, at: request.now)
        else { throw .unknownVoiceState }
        if operation == .state { return GuildPlan(reply: CommandReply(status: 200, body: body(of: state))) }
        var plan = GuildPlan(reply: .nothing)
        plan.voiceCommands[id] = try stageCommand(for: state, in: channelID, held: held, request)
        return plan
    }

    private func stageCommand(
        for state: VoiceState, in channelID: ChannelID, held: Permissions, _ request: GuildRequest
    ) throws(APIError) -> VoiceCommand {
        let isOwn = state.userID == request.callerID
        var reader = request.reader
        let named = reader.snowflake("channel_id").value
        let suppress = reader.bool("suppress").value
        let requested = isOwn ? reader.timestamp("request_to_speak_timestamp") : .absent
        try reader.finish()
        guard named ?? channelID == channelID else { throw .unknownVoiceState }
        guard channels[channelID]?.kind == .stage else { throw .wrongChannelKind }
        if !isOwn || state.suppress && suppress == false, !held.contains(.muteMembers) { throw .missingPermissions }
        if requested.value != nil, !held.contains(.requestToSpeak) { throw .missingPermissions }
        var requestedAt = suppress == nil ? state.requestedToSpeakAt : nil
        // The server's time, so that nobody jumps the queue.
        requested.map { _ in request.now }.apply(to: &requestedAt)
        return .stage(channelID, suppress: suppress ?? state.suppress, requestedAt: requestedAt)
    }

    /// The permissions by which a moderator mutes, deafens or moves a member: those in the member's voice channel, if there is one.
    mutating func voicePowers(of actor: ActingMember, over userID: UserID, at now: Timestamp) -> Permissions {
        guard let channelID = voiceStates[userID]?.channelID else { return actor.permissions }
        return permissions(of: actor.userID, in: channelID, at: now)
    }

    /// Adds a move, or without a channel a disconnection, to the plan of a member's change.
    mutating func move(_ userID: UserID, to channelID: ChannelID?, _ request: GuildRequest, in plan: inout GuildPlan)
        throws(APIError)
    {
        guard let state = voiceStates[userID], state.channelID != channelID else { return }
        var options: JSON = ["count": "1"]
        if let channelID {
            let rights = try voiceRights(of: request.callerID, in: channelID, at: request.now)
            guard rights.permissions.contains(.moveMembers) else { throw .missingPermissions }
            options = ["count": "1", "channel_id": JSON(channelID)]
        }
        plan.voiceCommands[userID] = channelID.map { .move(to: $0) } ?? .disconnect
        let entry = AuditEntry(
            id: try request.mint(), guildID: id, action: channelID == nil ? .memberDisconnect : .memberMove,
            userID: request.callerID,
            targetID: userID, options: options, reason: request.reason)
        plan.changes.append(.audited(entry))
    }
}
