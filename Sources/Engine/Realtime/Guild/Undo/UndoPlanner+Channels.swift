import FluxCommands
import FluxCore
import FluxStore

/// Undoes the creation, the changes and the deletion of a channel or thread.
extension UndoPlanner {
    struct Authorship: Hashable {
        let channelID: ChannelID
        let userID: UserID
    }

    static let usedByOthers = GuildLookup<Authorship, [ChannelID]>(each: { key, guild in
        try await Undos(guild.services.database).usedByOthers(in: key.channelID, than: key.userID)
    })

    mutating func undoChannel(_ id: ChannelID) throws(APIError) {
        guard let channel = state.channel(id) else { return try restore(id) }
        result.name = channel.name
        guard item.isNew else { return try undoChanges(of: channel) }
        let authorship = Authorship(channelID: id, userID: item.newest.userID ?? id)
        let used = try request.lookups.find(Self.usedByOthers, authorship) ?? []
        // In a preview, Postgres still has the threads that have moved back.
        guard used.contains(where: { $0 == id || state.threads[$0]?.parentID ?? id == id }) else {
            return try delete(with: .deleteChannel(id))
        }
        result.verdict = .changedSince
        result.remark("others_wrote")
    }

    /// - Parameter channel: it is in `state`.
    mutating func undoChanges(of channel: Channel) throws(APIError) {
        let id = channel.id
        // Only the edge knows whether the operator still allows public pages.
        let wasPublished = item.updates.last { $0.change(of: "publication") != .none }
            .map { !$0.value(of: "publication", "old_value").isNull }
        // A moved thread takes its type from its channel.
        var entries = item.updates
        if channel.kind.isThread {
            for index in entries.indices { entries[index].changes.removeAll { $0["key"] == "type" } }
        }
        var fields = try formerFields(of: channel.auditedObject, in: entries) {
            $0 != "publication" || wasPublished == false
        }
        fields = try withoutOpenings(fields, of: channel)
        result.name = fields["name"]?.stringValue ?? channel.name
        if channel.kind.isThread { return try update(thread: channel, fields) }
        try update(.updateChannel(id), fields.without(["retention", "publication"]))
        if let retention = fields["retention"] { try run(.setRetention(id), retention) }
        if fields["publication"] == .some(.null) { try run(.setPublished(id, false)) }
        try undoOverwrites(in: id)
    }

    /// An archived thread cannot be edited. The plan has only its last state, so nobody sees it open in between.
    private mutating func update(thread: Channel, _ fields: JSON) throws(APIError) {
        var fields = fields
        // Archiving it again must not close a post that only time had archived.
        if let post = thread.post, fields["archived"] == true, fields["closed"] == .none {
            fields = fields.overlaid(with: ["closed": .bool(post.isClosed)])
        }
        let staysArchived = thread.thread?.isArchived == true && thread.post == nil && fields["archived"] != false
        guard staysArchived, fields.without(["parent_id", "locked"]).objectValue?.isEmpty == false else {
            return try update(.updateChannel(thread.id), fields)
        }
        try run(.updateChannel(thread.id), fields.overlaid(with: ["archived": false]))
        try run(.updateChannel(thread.id), ["archived": true])
    }

    /// No command fits: a category's would also change channels that are in sync with it only by chance, and might open them.
    /// Those that followed it have entries of their own.
    private mutating func undoOverwrites(in id: ChannelID) throws(APIError) {
        let histories = OverwriteHistory.all(in: item.entries)
        guard !histories.isEmpty else { return }
        settle()
        guard var channel = state.channels[id] else { return }
        _ = try request.lookups.find(Returns.removals, all: histories.filter { $0.kind == .member }.map(\.targetID))
        let former = Dictionary(channel.overwrites.map { ($0.id, $0) }) { first, _ in first }
        var all = former
        for history in histories {
            all[history.targetID] = try overwrite(before: history, all[history.targetID], in: id)
        }
        guard all != former else { return }
        channel.overwrites =
            channel.overwrites.compactMap { all[$0.id] }
            + all.values.filter { former[$0.id] == nil }.sorted { $0.id < $1.id }
        guard channel.overwrites.count <= max(GuildLimits.overwrites, former.count) else {
            throw .tooMany("permission overwrites", GuildLimits.overwrites, code: 30060)
        }
        try state.requireRoom(forChannels: [channel])
        add([.channelUpdated(channel)])
    }

    /// The overwrite that the channel gets. Of somebody who has been removed it has only the denials, and the rest waits for their return.
    private mutating func overwrite(before history: OverwriteHistory, _ present: Overwrite?, in channelID: ChannelID)
        throws(APIError) -> Overwrite?
    {
        let (id, moment) = (history.targetID, history.entries[0].id.timestamp)
        let isDeleted = result.action == .restore
        var removal = history.kind == .member ? try state.removal(of: id, covering: moment, request) : nil
        // A deleted channel has the overwrites of those who were removed after it.
        if isDeleted, let entryID = removal?.entryID, entryID > item.newest.id { removal = nil }
        let current = removal.map { $0.overwrites[channelID] } ?? present
        let (former, isChangedSince) = history.former(current)
        if history.kind == .role, state.roles[id] == nil, !isDeleted {
            let existed = history.entries.last?.action != .overwriteCreate
            if existed || isMissing(id) { result.skip("permission_overwrite", id: id, because: .gone) }
            return present
        }
        if isChangedSince { result.skip("permission_overwrite", id: id, because: .changedSince) }
        guard former != current else { return present }
        result.change(
            "permission_overwrite", from: current?.auditedObject ?? .null, to: former?.auditedObject ?? .null)
        guard var removal else {
            let hasLeft = history.kind == .member && !state.isMember(id) && !isDeleted
            return hasLeft ? former?.denial : former
        }
        removal.overwrites[channelID] = former
        add([.subject(RemovalChange.amended(removal))])
        return former?.denial
    }
}
