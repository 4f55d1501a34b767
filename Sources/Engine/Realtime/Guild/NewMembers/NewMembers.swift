import FluxCommands
import FluxCore
import FluxStore

/// A guild's screening, onboarding and welcome screen. Join requests and answers stay in Postgres (`StoredNewMembers`).
struct NewMembers {
    private(set) var settings = NewMemberSettings()
    /// The roles that answers to onboarding give.
    private(set) var selfAssignedRoles: Set<RoleID> = []

    /// Strangers may ask too, so each operation checks membership itself.
    func plan(
        _ operation: NewMemberOperation, id: Snowflake?, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        switch operation {
        case .screening: try showScreening(request, state)
        case .updateScreening: try updateScreening(request, state.actor(of: request), state)
        case .submitRequest:
            try state.isMember(request.callerID) ? acceptRules(request, state) : submitApplication(request, state)
        case .withdrawRequest: try withdrawApplication(request, state)
        case .reviewRequest: try reviewApplication(id, request, state.actor(of: request), state)
        case .onboarding: try showOnboarding(request, state.actor(of: request), state)
        case .updateOnboarding: try updateOnboarding(request, state.actor(of: request), &state)
        case .answerOnboarding: try answerOnboarding(request, state.actor(of: request), state)
        case .welcomeScreen: try showWelcomeScreen(to: state.actor(of: request), &state)
        case .updateWelcomeScreen: try updateWelcomeScreen(request, state.actor(of: request), &state)
        }
    }

    /// The changes that store the settings, and keep the guild's features and pending members in step with them.
    func changes(to settings: NewMemberSettings, _ state: GuildState) -> [GuildChange] {
        guard settings != self.settings else { return [] }
        var changed = state.guild
        changed.features = settings.features(replacing: state.guild.features)
        var changes: [GuildChange] = changed == state.guild ? [] : [.guildUpdated(changed)]
        changes.append(.subject(NewMemberChange.settingsChanged(settings)))
        if self.settings.screening.hasRules, !settings.screening.hasRules {
            changes.append(.subject(NewMemberChange.pendingCleared))
        }
        return changes
    }

    /// Refuses the channels among `ids` that the editor cannot see, or that are threads.
    func checkChannels(
        _ ids: [ChannelID], known: Set<ChannelID>, at path: [String], _ reader: inout BodyReader, _ actor: ActingMember,
        _ state: inout GuildState
    ) {
        let visible = state.visibility(of: actor.userID)
        guard
            ids.contains(where: { !known.contains($0) && (state.channels[$0] == nil || visible?.contains($0) != true) })
        else { return }
        reader.errors.add(path, code: "CHANNEL_INVALID", message: "No such channel of the guild.")
    }

    static let hooks = GuildSubject(
        kind: .newMembers,
        load: { loaded, state in adopt(loaded.newMembers, &state) },
        // Adds what follows from a plan's joins and bans, so that no way in can forget it: the end of an open join request, and the
        // message in the system channel.
        complete: { plan, request, state throws(APIError) in
            var closing: [(userID: UserID, statuses: [GuildJoinRequest.Status])] = []
            func announce(_ member: Member) {
                guard !member.pending, let id = state.guild.joinMessageChannelID, state.channels[id] != nil else {
                    return
                }
                plan.errands[id] = .announceJoin(member.userID)
            }
            for change in plan.changes {
                switch (change, request.command.operation) {
                case (.memberAdded(let member, _), .newMembers(.reviewRequest, _)): announce(member)
                case (.memberAdded(let member, let user), _):
                    if !user.isBot { closing.append((user.id, [.started, .submitted, .rejected])) }
                    announce(member)
                case (.memberUpdated(let member), _) where state.members[member.userID]?.member.pending == true:
                    announce(member)
                case (.subject(BanChange.added(let ban, _, _)), _):
                    closing.append((ban.userID, [.started, .submitted]))
                default: break
                }
            }
            let stored = try state.newMembers.joinRequests(of: closing.map(\.userID), request)
            for (userID, statuses) in closing {
                guard let open = stored[userID], statuses.contains(open.status) else { continue }
                plan.changes.append(.subject(NewMemberChange.requestDeleted(open)))
            }
        })

    static func adopt(_ settings: NewMemberSettings, _ state: inout GuildState) {
        state.newMembers.settings = settings
        state.newMembers.selfAssignedRoles = settings.onboarding.isEnabled ? settings.onboarding.roleIDs : []
        state.flagOfferedRoles()
    }
}
