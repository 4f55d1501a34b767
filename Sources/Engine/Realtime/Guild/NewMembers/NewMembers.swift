import FluxCommands
import FluxCore

/// What screening, onboarding and the welcome screen share.
extension GuildState {
    /// Strangers may ask too, so each operation checks membership itself.
    mutating func plan(_ operation: NewMemberOperation, id: Snowflake?, _ request: GuildRequest) throws(APIError)
        -> GuildPlan
    {
        switch operation {
        case .screening: try showScreening(request)
        case .updateScreening: try updateScreening(request, actor(of: request))
        case .submitRequest: try isMember(request.callerID) ? acceptRules(request) : submitApplication(request)
        case .withdrawRequest: try withdrawApplication(request)
        case .reviewRequest: try reviewApplication(id, request, actor(of: request))
        case .onboarding: try showOnboarding(request, actor(of: request))
        case .updateOnboarding: try updateOnboarding(request, actor(of: request))
        case .answerOnboarding: try answerOnboarding(request, actor(of: request))
        case .welcomeScreen: try showWelcomeScreen(to: actor(of: request))
        case .updateWelcomeScreen: try updateWelcomeScreen(request, actor(of: request))
        }
    }

    /// The changes that store the settings, and keep the guild's features and pending members in step with them.
    func changes(to settings: NewMemberSettings) -> [GuildChange] {
        guard settings != newMembers else { return [] }
        var changed = guild
        changed.features = settings.features(replacing: guild.features)
        var changes: [GuildChange] = changed == guild ? [] : [.guildUpdated(changed)]
        changes.append(.newMembers(.settingsChanged(settings)))
        if newMembers.screening.hasRules, !settings.screening.hasRules { changes.append(.newMembers(.pendingCleared)) }
        return changes
    }

    /// Adds what follows from a plan's joins and bans, so that no way in can forget it: the end of an open join request, and the
    /// message in the system channel.
    func addConsequences(to plan: inout GuildPlan, _ request: GuildRequest) {
        func close(_ userID: UserID, in statuses: [GuildJoinRequest.Status]) {
            guard let open = request.planning.newMembers.request(of: userID), statuses.contains(open.status) else {
                return
            }
            plan.changes.append(.newMembers(.requestDeleted(open)))
        }
        func announce(_ member: Member) {
            guard !member.pending, let id = guild.joinMessageChannelID, channels[id] != nil else { return }
            plan.errands[id] = .announceJoin(member.userID)
        }
        for change in plan.changes {
            switch (change, request.command.operation) {
            case (.memberAdded(let member, _), .newMembers(.reviewRequest, _)): announce(member)
            case (.memberAdded(let member, _), _):
                close(member.userID, in: [.started, .submitted, .rejected])
                announce(member)
            case (.memberUpdated(let member), _) where members[member.userID]?.member.pending == true: announce(member)
            case (.banAdded(let ban, _, _), _): close(ban.userID, in: [.started, .submitted])
            default: break
            }
        }
    }

    /// Refuses the channels among `ids` that the editor cannot see, or that are threads.
    mutating func checkChannels(
        _ ids: [ChannelID], known: Set<ChannelID>, at path: [String], _ reader: inout BodyReader, _ actor: ActingMember
    ) {
        let visible = visibility(of: actor.userID)
        guard ids.contains(where: { !known.contains($0) && (channels[$0] == nil || visible?.contains($0) != true) })
        else { return }
        reader.errors.add(path, code: "CHANNEL_INVALID", message: "No such channel of the guild.")
    }

    /// Refuses a custom emoji of another guild.
    func checkEmoji(_ emoji: Emoji?, at path: [String], _ reader: inout BodyReader) {
        guard emoji != nil, current(emoji) == nil else { return }
        reader.errors.add(path, code: "EMOJI_INVALID", message: "No such emoji of the guild.")
    }

    /// A custom emoji as it is now; nil if it has been deleted.
    func current(_ emoji: Emoji?) -> Emoji? {
        guard let id = emoji?.id else { return emoji }
        return emojis[id].map { Emoji(id: id, name: $0.name, animated: $0.animated) }
    }
}
