import FluxCore
import FluxStore

/// A change of a guild's screening, join requests, onboarding or welcome screen.
package enum NewMemberChange: Sendable, Equatable {
    case settingsChanged(NewMemberSettings)
    /// The guild has no rules to accept any more.
    case pendingCleared
    case responsesChanged(UserID, optionIDs: [Snowflake])
    /// Made, or reviewed. `people` has its applicant and its reviewer.
    case requestChanged(GuildJoinRequest, people: [UserID: User])
    case requestDeleted(GuildJoinRequest)

    func statement(in guildID: GuildID) -> Statement {
        switch self {
        case .settingsChanged(let settings): .putNewMemberSettings(settings, of: guildID)
        case .pendingCleared: .clearPending(in: guildID)
        case .responsesChanged(let userID, let ids): .putOnboardingResponses(ids, of: userID, in: guildID)
        case .requestChanged(let request, _): .putJoinRequest(request)
        case .requestDeleted(let request): .deleteJoinRequest(request.id)
        }
    }

    /// The request that it concerns, and its event.
    func event(forModerators: Bool) -> (request: GuildJoinRequest, kind: EventKind, body: JSON)? {
        switch self {
        case .requestChanged(var request, let people):
            // The applicant's event passes through the outbox, which should keep no copy of the answers.
            if !forModerators { request.responses = [] }
            let body: JSON = [
                "guild_id": JSON(request.guildID), "status": .string(request.status.rawValue),
                "request": forModerators ? request.json(people: people) : request.json,
            ]
            return (request, request.reviewedAt == nil ? .guildJoinRequestCreate : .guildJoinRequestUpdate, body)
        case .requestDeleted(let request):
            let body: JSON = [
                "guild_id": JSON(request.guildID), "id": JSON(request.id), "user_id": JSON(request.userID),
            ]
            return (request, .guildJoinRequestDelete, body)
        case .settingsChanged, .pendingCleared, .responsesChanged: return nil
        }
    }
}

extension GuildState {
    /// How many members who are not connected get a GUILD_MEMBER_UPDATE when the rules end. More could overrun sessions (I8).
    private static let announcedClearings = 1_000

    mutating func apply(_ change: NewMemberChange, at now: Timestamp, _ listens: (UserID) -> Bool) -> [GuildEvent] {
        switch change {
        case .settingsChanged(let settings):
            let former = roles
            setNewMembers(settings)
            let flagged = orderedRoles.filter { $0 != former[$0.id] }.map { roleEvent(.guildRoleUpdate, $0) }
            // Clients load the settings again on GUILD_UPDATE.
            return flagged + [GuildEvent(.guildUpdate) { writeGuild(to: &$0, withCounts: false) }]
        case .pendingCleared:
            var events: [GuildEvent] = []
            for id in memberIDs {
                guard var member = members[id]?.member, member.pending else { continue }
                member.pending = false
                replace(member)
                if listens(id) || events.count < Self.announcedClearings {
                    events.append(memberEvent(.guildMemberUpdate, of: id))
                }
            }
            return events
        case .responsesChanged: return []
        case .requestChanged, .requestDeleted:
            guard let (request, kind, body) = change.event(forModerators: true), request.status != .started else {
                return []
            }
            return [GuildEvent(kind, body: body.encoded(), audience: audience(holding: .kickMembers, in: nil, at: now))]
        }
    }
}
