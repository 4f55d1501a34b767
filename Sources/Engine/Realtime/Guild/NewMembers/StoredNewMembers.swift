import FluxCommands
import FluxCore
import FluxStore

/// The join requests and answers that a command is planned from. A guild does not keep them in memory, and reads them in the
/// command's turn.
struct StoredNewMembers: Sendable {
    /// Of the people whom the command concerns.
    var requests: [GuildJoinRequest] = []
    /// Their accounts.
    var applicants: [UserID: User] = [:]
    /// How many requests wait for a review. Read for a submission only.
    var queueLength = 0
    /// The options that the caller has chosen.
    var optionIDs: [Snowflake] = []

    func request(of userID: UserID) -> GuildJoinRequest? { requests.first { $0.userID == userID } }
}

extension GuildPlanning {
    var newMembers: StoredNewMembers { preloaded(StoredNewMembers.self) ?? StoredNewMembers() }
}

extension NewMembers {
    static func preload(for command: GuildCommand, _ state: inout GuildState) -> Preload? {
        let (guildID, callerID) = (state.id, command.caller.userID)
        let (isMember, held) = (state.isMember(callerID), state.permissions(of: callerID))
        // A guild that has never had a form has no requests.
        let mayHaveRequests = state.newMembers.settings.screening.version != nil
        func requests(of ids: [UserID]) -> Preload {
            { StoredNewMembers(requests: try await JoinRequests($0.database).list(of: ids, in: guildID)) }
        }
        switch command.operation {
        case .newMembers(.onboarding, _), .newMembers(.answerOnboarding, _):
            guard isMember, !command.caller.isBot else { return nil }
            return {
                let chosen = try await OnboardingResponses($0.database).optionIDs(of: callerID, in: guildID)
                return StoredNewMembers(optionIDs: chosen)
            }
        case .newMembers(.reviewRequest, let id?) where held.contains(.kickMembers):
            return {
                let table = JoinRequests($0.database)
                guard let request = try await table.find(id, in: guildID) else { return StoredNewMembers() }
                return StoredNewMembers(requests: [request], applicants: try await $0.userReads.batch([request.userID]))
            }
        case .acceptInvite, .newMembers(.screening, _), .newMembers(.withdrawRequest, _), .imports(.grantProven, _):
            return mayHaveRequests && !isMember ? requests(of: [callerID]) : nil
        case .newMembers(.submitRequest, _) where mayHaveRequests && !isMember:
            return {
                let table = JoinRequests($0.database)
                var stored = StoredNewMembers(requests: try await table.list(of: [callerID], in: guildID))
                guard !stored.requests.isEmpty else { return stored }
                stored.applicants = try await $0.userReads.batch([callerID])
                stored.queueLength = try await table.count(of: guildID, statuses: [.submitted])
                return stored
            }
        case .addMember, .ban, .bulkBan:
            guard mayHaveRequests, command.caller.isBot && isMember || held.contains(.banMembers) else { return nil }
            return requests(of: command.subjects)
        default: return nil
        }
    }
}
