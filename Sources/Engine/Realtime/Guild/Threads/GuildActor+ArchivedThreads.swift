import Distributed
import FluxCommands
import FluxCore
import FluxStore

extension GuildActor {
    /// Reads a page from Postgres, outside the guild's turn and without loading a thread.
    func listArchived(_ list: ThreadOperation, in parentID: ChannelID, _ command: GuildCommand) async throws(APIError)
        -> CommandReply
    {
        let userID = command.caller.userID
        try checkAccess(to: list, in: parentID, of: userID)
        var reader = BodyReader(command.body == .null ? [:] : command.body)
        let limit = reader.integer("limit", in: 1...100).value ?? 50
        let roles = home.state?.members[userID]?.member.roles ?? []
        let staffOf = home.state?.pluginRoles.bots(staffedBy: roles) ?? []
        let isModerator = home.state?.sight(of: userID, under: parentID) == .all
        let page: Threads.Page =
            list == .listJoined
            ? .joined(
                by: userID, staffOf: staffOf, isModerator: isModerator,
                before: reader.integer("before", in: 0...Int.max).value.map { ChannelID(UInt64($0)) })
            : .all(arePrivate: list == .listPrivate, before: reader.timestamp("before").value)
        try reader.finish()
        let stored: (threads: [Channel], hasMore: Bool)
        do { stored = try await Threads(services.database).archived(page, in: parentID, limit: limit) } catch {
            throw .notCommitted
        }
        // The reader may have lost the channel meanwhile (I7).
        try checkAccess(to: list, in: parentID, of: userID)
        let threads = stored.threads.map { home.channel($0.id) ?? $0 }.filter {
            $0.parentID == parentID && $0.thread?.isArchived == true
                && (list != .listJoined || home.state?.sees(userID, $0) == true)
        }
        return GuildThreads.list(threads, hasMore: stored.hasMore, for: userID)
    }

    private func checkAccess(to list: ThreadOperation, in parentID: ChannelID, of userID: UserID) throws(APIError) {
        let held = try home.permissions(of: userID, in: parentID)
        guard held.contains(.readMessageHistory), list != .listPrivate || held.contains(.manageThreads) else {
            throw .missingPermissions
        }
    }
}

extension ThreadOperation {
    var listsArchived: Bool { self == .listPublic || self == .listPrivate || self == .listJoined }
}

extension GuildCommand {
    /// The channels that it names and that may be unloaded threads.
    var channelIDs: [ChannelID] {
        switch operation {
        case .thread(.start, let id, let starter?): [id, starter]
        case .permissions(.preview, _, _): [body["thread"]?["id"]?.snowflakeValue].compactMap(\.self)
        case .imports(.add, _): body.elements("channels").compactMap { $0["id"]?.snowflakeValue }
        case .imports: AuthorRights(json: body)?.threads ?? []
        case .undo(.step): [body["thread_id"]?.snowflakeValue].compactMap(\.self)
        default: operation.channelID.map { [$0] } ?? []
        }
    }
}
