import FluxCommands
import FluxCore
import FluxStore

extension GuildHome: VoiceHostContext {
    var voiceHost: VoiceHost { .guild(guildID) }
    var voiceCoordinator: VoiceCoordinator { loop.voice.coordinator(of: self, epoch: epoch) }

    var afk: (channelID: ChannelID, seconds: Int)? {
        guard let guild = state?.guild, let channelID = guild.afkChannelID else { return nil }
        // An import may bring a shorter time than the API allows.
        return (channelID, max(guild.afkTimeout, 60))
    }

    func voiceRights(of userID: UserID, in channelID: ChannelID) throws(APIError) -> VoiceRights {
        guard let rights = try state?.voiceRights(of: userID, in: channelID, at: .now()) else { throw .unknownChannel }
        return rights
    }

    func show(_ states: [VoiceState]) {
        for voice in states {
            let events = state?.show(voice, at: .now()) ?? []
            RequestTrace.with(voice.cause?.trace) { for event in events { publish(event) } }
        }
        reviewVoiceStatuses()
    }

    func invite(_ userID: UserID, body: [UInt8]) {
        publish(GuildEvent(.voiceServerUpdate, body: body, audience: .users([userID])))
    }

    /// Rounds go on for a minute after the last person has left, so they retry a review that has failed.
    func voiceRoundPassed() { reviewVoiceStatuses() }

    private func reviewVoiceStatuses() {
        guard state?.voice.dueStatusChanges.isEmpty == false, let ownerID = state?.guild.ownerID else { return }
        followUp(.voice(.reviewStatuses, guildID), by: Caller(userID: ownerID, isBot: false))
    }

    /// Ends or changes the media that applied changes no longer allow (I7).
    func reviewVoice(after changes: [GuildChange]) {
        guard let coordinator = loop.voice[guildID] else { return }
        for change in changes {
            switch change {
            case .memberUpdated(let member): coordinator.review(member.userID)
            case .memberRemoved(let userID): coordinator.review(userID)
            case .guildUpdated, .guildDeleted, .channelUpdated, .channelDeleted, .roleUpdated, .roleDeleted,
                .subject(AutoModChange.safetyChanged), .subject(is RestoredRole), .subject(is LiftedCeiling):
                return coordinator.reviewAll()
            default: break
            }
        }
    }

    /// Refuses a plan whose commands pass a limit or their users' rights.
    func checkVoiceCommands(of plan: GuildPlan) throws(APIError) {
        for (userID, command) in plan.voiceCommands { _ = try voiceCoordinator.decide(command, for: userID) }
    }

    /// Carries out a committed plan's commands. Their users may have left meanwhile.
    func applyVoiceCommands(of plan: GuildPlan) {
        for (userID, command) in plan.voiceCommands {
            guard let coordinator = loop.voice[guildID], let state = try? coordinator.decide(command, for: userID)
            else { continue }
            coordinator.set(state)
        }
    }

    /// Returns when the latest change of the user's voice state is announced.
    func voiceIsAnnounced(of userID: UserID, isolation: isolated (any Actor)? = #isolation) async {
        guard let coordinator = loop.voice[guildID] else { return }
        await withCheckedContinuation { continuation in coordinator.whenStored(userID) { _ in continuation.resume() } }
    }
}
