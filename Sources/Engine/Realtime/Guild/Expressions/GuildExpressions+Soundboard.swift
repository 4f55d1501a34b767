import FluxCommands
import FluxCore

/// A guild's soundboard. Playing a sound only tells those in the channel, whose clients fetch and play it.
extension GuildState {
    mutating func plan(_ operation: SoundOperation, _ id: Snowflake, _ request: GuildRequest, _ actor: ActingMember)
        throws(APIError) -> GuildPlan
    {
        switch operation {
        case .list:
            GuildPlan(
                reply: .ok { writer in
                    writer.beginObject()
                    writer.field("items", raw: listExpressions(SoundboardSound.self).reply.body)
                    writer.endObject()
                })
        case .get: try showExpression(SoundboardSound.self, id)
        case .create:
            try createExpression(SoundboardSound(id: id, guildID: guild.id, creatorID: actor.userID), request, actor)
        case .update: try updateExpression(SoundboardSound.self, id, request, actor)
        case .delete: try deleteExpression(SoundboardSound.self, id, actor)
        case .play: try play(in: id, request)
        }
    }

    /// The event of a change that has not been applied yet.
    func soundEvent(_ id: Snowflake, becoming sound: SoundboardSound?) -> GuildEvent {
        guard let sound else {
            let body: JSON = ["sound_id": JSON(id), "guild_id": JSON(guild.id)]
            return GuildEvent(.guildSoundboardSoundDelete, body: body.encoded())
        }
        return GuildEvent(sounds[id] == nil ? .guildSoundboardSoundCreate : .guildSoundboardSoundUpdate) {
            write(sound, to: &$0)
        }
    }

    private mutating func play(in channelID: ChannelID, _ request: GuildRequest) throws(APIError) -> GuildPlan {
        let rights = try voiceRights(of: request.callerID, in: channelID, at: request.now)
        guard rights.channel.kind == .voice else { throw .wrongChannelKind }
        let external = request.body["external"].flatMap(SoundboardSound.init(json:))
        guard rights.permissions.isSuperset(of: [.speak, .useSoundboard]),
            external == nil || rights.permissions.contains(.useExternalSounds)
        else { throw .missingPermissions }
        guard let state = voiceStates[request.callerID], state.channelID == channelID else { throw .soundNeedsVoice }
        guard !(rights.mute || rights.deaf || state.selfDeaf) else { throw .soundWhileMuted }
        guard let sound = external ?? request.body["sound_id"]?.snowflakeValue.flatMap({ sounds[$0] }) else {
            throw .unknownSound
        }
        // A voice state outlasts its member's access by a moment (I7).
        let present = voiceStates.values.filter { $0.channelID == channelID }.map(\.userID)
        let listeners = present.filter { visibility(of: $0)?.contains(channelID) == true }
        let body: JSON = [
            "guild_id": JSON(guild.id), "channel_id": JSON(channelID), "user_id": JSON(request.callerID),
            "sound_id": JSON(sound.id), "sound_volume": .number(.double(sound.volume)), "emoji": emoji(of: sound),
        ]
        var plan = GuildPlan(reply: .nothing)
        plan.events = [GuildEvent(.voiceChannelEffectSend, body: body.encoded(), audience: .users(listeners))]
        return plan
    }

    private func emoji(of sound: SoundboardSound) -> JSON {
        switch sound.emoji {
        case .standard(let name)?: ["id": .null, "name": .string(name)]
        case .custom(let id)?: ["id": JSON(id), "name": emojis[id].map { .string($0.name) } ?? .null]
        case nil: .null
        }
    }
}
