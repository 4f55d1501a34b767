import FluxCore
import FluxStore

extension GuildHome: VoiceHostContext {
    var voiceHost: VoiceHost { .guild(guildID) }
    var voiceDesk: VoiceCoordinator { loop.voice.desk(of: self, epoch: epoch) }

    func voiceRights(of userID: UserID, in channelID: ChannelID) throws(APIError) -> VoiceRights {
        guard let rights = try state?.voiceRights(of: userID, in: channelID, at: .now()) else { throw .unknownChannel }
        return rights
    }

    func show(_ states: [VoiceState]) {
        for event in states.flatMap({ state?.show($0) ?? [] }) { publish(event) }
    }

    func invite(_ userID: UserID, body: [UInt8]) {
        publish(GuildEvent(.voiceServerUpdate, body: body, audience: .users([userID])))
    }

    func voiceRoundPassed() {}

    /// Ends or changes the media that applied changes no longer allow (I7).
    func reviewVoice(after changes: [GuildChange]) {
        guard let desk = loop.voice[guildID] else { return }
        for change in changes {
            switch change {
            case .memberUpdated(let member): desk.review(member.userID)
            case .memberRemoved(let userID): desk.review(userID)
            case .guildUpdated, .guildDeleted, .channelUpdated, .channelDeleted, .roleUpdated, .roleDeleted,
                .safetyChanged:
                return desk.reviewAll()
            default: break
            }
        }
    }

    /// Refuses a plan whose orders pass a limit or their users' rights.
    func checkVoiceOrders(of plan: GuildPlan) throws(APIError) {
        for (userID, order) in plan.voiceOrders { _ = try voiceDesk.decide(order, for: userID) }
    }

    /// Carries out a committed plan's orders. Their users may have left meanwhile.
    func carryOutVoiceOrders(of plan: GuildPlan) {
        for (userID, order) in plan.voiceOrders {
            guard let desk = loop.voice[guildID], let state = try? desk.decide(order, for: userID) else { continue }
            desk.set(state)
        }
    }

    /// Returns when the latest change of the user's voice state is announced.
    func voiceIsAnnounced(of userID: UserID, isolation: isolated (any Actor)? = #isolation) async {
        guard let desk = loop.voice[guildID] else { return }
        await withCheckedContinuation { continuation in desk.whenStored(userID) { _ in continuation.resume() } }
    }
}
