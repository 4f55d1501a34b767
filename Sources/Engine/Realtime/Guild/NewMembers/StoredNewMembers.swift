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

extension GuildActor {
    /// - Throws: `.notCommitted` if Postgres cannot be asked.
    func storedNewMembers(for command: GuildCommand) async throws(APIError) -> StoredNewMembers {
        var stored = StoredNewMembers()
        let (guildID, callerID) = (home.guildID, command.caller.userID)
        let (isMember, table) = (home.state?.isMember(callerID) == true, JoinRequests(services.database))
        let held = home.state?.permissions(of: callerID) ?? []
        // A guild that has never had a form has no requests.
        let mayHaveRequests = home.state?.newMembers.screening.version != nil
        do {
            switch command.operation {
            case .newMembers(.onboarding, _), .newMembers(.answerOnboarding, _):
                guard isMember, !command.caller.isBot else { break }
                stored.optionIDs = try await OnboardingResponses(services.database).optionIDs(of: callerID, in: guildID)
            case .newMembers(.reviewRequest, let id?):
                guard held.contains(.kickMembers), let request = try await table.find(id, in: guildID) else { break }
                stored.requests = [request]
                stored.applicants = try await services.userReads.batch([request.userID])
            case .acceptInvite, .newMembers(.screening, _), .newMembers(.withdrawRequest, _), .imports(.grantProven, _):
                guard mayHaveRequests, !isMember else { break }
                stored.requests = try await table.list(of: [callerID], in: guildID)
            case .newMembers(.submitRequest, _):
                guard mayHaveRequests, !isMember else { break }
                stored.requests = try await table.list(of: [callerID], in: guildID)
                guard !stored.requests.isEmpty else { break }
                stored.applicants = try await services.userReads.batch([callerID])
                stored.queueLength = try await table.count(of: guildID, statuses: [.submitted])
            case .addMember, .ban, .bulkBan:
                guard mayHaveRequests, command.caller.isBot && isMember || held.contains(.banMembers) else { break }
                stored.requests = try await table.list(of: command.subjects, in: guildID)
            default: break
            }
        } catch { throw .notCommitted }
        return stored
    }
}
