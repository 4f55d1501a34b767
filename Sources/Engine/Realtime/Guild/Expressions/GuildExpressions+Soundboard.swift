import FluxCommands
import FluxCore

/// A guild's soundboard. Playing a sound only tells those in the channel, whose clients fetch and play it.
extension GuildExpressions {
    func plan(
        _ operation: SoundOperation, _ id: Snowflake, _ request: GuildRequest, _ actor: ActingMember,
        _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        switch operation {
        case .list: .object { $0.field("items", raw: list(SoundboardSound.self, state).reply.body) }
        case .get: try show(SoundboardSound.self, id, state)
        case .create:
            try create(SoundboardSound(id: id, guildID: state.id, creatorID: actor.userID), request, actor, state)
        case .update: try update(SoundboardSound.self, id, request, actor, state)
        case .delete: try delete(SoundboardSound.self, id, actor)
        case .play: try play(in: id, request, &state)
        }
    }

    /// The event of a change that has not been applied yet.
    func soundEvent(_ id: Snowflake, becoming sound: SoundboardSound?, _ state: GuildState) -> GuildEvent {
        guard let sound else {
            let body: JSON = ["sound_id": JSON(id), "guild_id": JSON(state.id)]
            return GuildEvent(.guildSoundboardSoundDelete, body: body.encoded())
        }
        return GuildEvent(sounds[id] == nil ? .guildSoundboardSoundCreate : .guildSoundboardSoundUpdate) {
            write(sound, to: &$0, state)
        }
    }

    private func play(
        in channelID: ChannelID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        let rights = try state.voiceRights(of: request.callerID, in: channelID, at: request.now)
        guard rights.channel.kind == .voice else { throw .wrongChannelKind }
        let external = request.body["external"].flatMap(SoundboardSound.init(json:))
        guard rights.permissions.isSuperset(of: [.speak, .useSoundboard]),
            external == nil || rights.permissions.contains(.useExternalSounds)
        else { throw .missingPermissions }
        guard let own = state.voice.states[request.callerID], own.channelID == channelID else { throw .soundNeedsVoice }
        guard !(rights.mute || rights.deaf || own.selfDeaf) else { throw .soundWhileMuted }
        guard let sound = external ?? request.body["sound_id"]?.snowflakeValue.flatMap({ sounds[$0] }) else {
            throw .unknownSound
        }
        // A voice state outlasts its member's access by a moment (I7).
        let present = state.voice.states.values.filter { $0.channelID == channelID }.map(\.userID)
        let listeners = present.filter { state.visibility(of: $0)?.contains(channelID) == true }
        let body: JSON = [
            "guild_id": JSON(state.id), "channel_id": JSON(channelID), "user_id": JSON(request.callerID),
            "sound_id": JSON(sound.id), "sound_volume": .number(.double(sound.volume)), "emoji": emoji(of: sound),
        ]
        let effect = GuildEvent(.voiceChannelEffectSend, body: body.encoded(), audience: .users(listeners))
        return GuildPlan(reply: .nothing, events: [effect])
    }

    private func emoji(of sound: SoundboardSound) -> JSON {
        switch sound.emoji {
        case .standard(let name)?: ["id": .null, "name": .string(name)]
        case .custom(let id)?: ["id": JSON(id), "name": emojis[id].map { .string($0.name) } ?? .null]
        case nil: .null
        }
    }

    /// The field `soundboard_sounds` of GUILD_CREATE.
    func encodedSounds() -> [UInt8] {
        JSONWriter.encode { writeAll(SoundboardSound.self, as: "soundboard_sounds", to: &$0) }
    }
}

extension RealtimeServices {
    /// A guild's list of sound objects.
    func sounds(of id: GuildID, for caller: Caller) async throws -> JSON? {
        try JSON.parse(await guild(id).perform(GuildCommand(caller: caller, operation: .sound(.list, id))).body)[
            "items"]
    }
}
