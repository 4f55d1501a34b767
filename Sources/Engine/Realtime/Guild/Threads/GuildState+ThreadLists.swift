import FluxCommands
import FluxCore

/// Lists of threads and of their members.
extension GuildState {
    mutating func listActiveThreads(_ request: GuildRequest) throws(APIError) -> GuildPlan {
        guard isMember(request.callerID) else { throw .missingAccess }
        return Self.list(activeThreads(seenBy: request.callerID), hasMore: false, request)
    }

    mutating func listArchived(_ list: ThreadOperation, in parentID: ChannelID, _ request: GuildRequest)
        throws(APIError) -> GuildPlan
    {
        let held = try checkedPermissions(of: request.callerID, in: parentID, at: request.now)
        guard held.contains(.readMessageHistory), list != .listPrivate || held.contains(.manageThreads) else {
            throw .missingPermissions
        }
        var reader = request.reader
        let limit = reader.integer("limit", in: 1...100).value ?? 50
        // Joined threads are paged by id, the others by the time of archiving.
        let before =
            list == .listJoined
            ? reader.integer("before", in: 0...Int.max).value.map(Int64.init)
            : reader.timestamp("before").value?.microseconds
        try reader.finish()
        var found: [(order: Int64, id: ChannelID)] = []
        for channel in threads.all.values where channel.parentID == parentID {
            guard let details = channel.thread, details.isArchived,
                (channel.kind == .privateThread) == (list != .listPublic),
                list != .listJoined || details.members[request.callerID] != nil
            else { continue }
            let order = list == .listJoined ? Int64(clamping: channel.id.rawValue) : details.changedAt.microseconds
            if order < before ?? .max { found.append((order, channel.id)) }
        }
        let page = found.sorted { $0 > $1 }.prefix(limit).compactMap { threads[$0.id] }
        return Self.list(page, hasMore: found.count > limit, request)
    }

    private static func list(_ threads: [Channel], hasMore: Bool, _ request: GuildRequest) -> GuildPlan {
        GuildPlan(
            reply: .ok { writer in
                writer.beginObject()
                writeList(threads, for: request.callerID, to: &writer)
                writer.field("has_more", hasMore)
                writer.endObject()
            })
    }

    /// Writes the fields `threads` and `members`, which holds the reader's memberships.
    /// - Parameter withOwnMembers: whether each thread has that membership too.
    static func writeList(
        _ threads: [Channel], for reader: UserID, withOwnMembers: Bool = false, to writer: inout JSONWriter
    ) {
        writer.key("threads")
        writer.beginArray()
        for thread in threads { thread.write(to: &writer, reader: withOwnMembers ? reader : nil) }
        writer.endArray()
        writer.key("members")
        writer.beginArray()
        for thread in threads where thread.thread?.members[reader] != nil {
            writer.beginObject()
            thread.writeThreadMember(reader, to: &writer)
            writer.endObject()
        }
        writer.endArray()
    }

    /// Writes the field `threads` of GUILD_CREATE.
    mutating func writeActiveThreads(for reader: UserID, to writer: inout JSONWriter) {
        writer.key("threads")
        writer.beginArray()
        for thread in activeThreads(seenBy: reader) { thread.write(to: &writer, reader: reader) }
        writer.endArray()
    }

    mutating func showThreadMember(_ userID: UserID, of thread: Channel, _ request: GuildRequest) throws(APIError)
        -> GuildPlan
    {
        guard thread.thread?.members[userID] != nil else { throw .unknownMember }
        return GuildPlan(
            reply: .ok { write(userID, of: thread, withMember: request.body["with_member"] == true, to: &$0) })
    }

    mutating func listThreadMembers(of thread: Channel, after: UserID?, _ request: GuildRequest) throws(APIError)
        -> GuildPlan
    {
        var reader = request.reader
        let withMember = request.body["with_member"] == true
        let limit = reader.integer("limit", in: 1...100).value ?? (withMember ? 100 : GuildLimits.threadMembers)
        try reader.finish()
        let page = presentMembers(of: thread).filter { $0 > after ?? UserID(0) }.prefix(limit)
        return GuildPlan(
            reply: .ok { writer in
                writer.beginArray()
                for userID in page { write(userID, of: thread, withMember: withMember, to: &writer) }
                writer.endArray()
            })
    }

    /// Writes a thread member object.
    mutating func write(_ userID: UserID, of thread: Channel, withMember: Bool, to writer: inout JSONWriter) {
        writer.beginObject()
        thread.writeThreadMember(userID, to: &writer)
        if withMember, let member = fullBody(of: userID) { writer.field("member", raw: member) }
        writer.endObject()
    }
}
