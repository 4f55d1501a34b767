import FluxCore

/// Lazy sessions get a change to many members as GUILD_MEMBERS_REFRESH, because each holds only a few of them (protocol 10.6).
extension GuildState {
    /// Up to so many events cost less than a client's request for the members that it holds.
    private static let mostSingleEvents = 25
    /// An undo changes one member in each plan, so it sends a summary after so many items, and at its end.
    private static let undoItemsPerSummary = 500

    /// Marks the events of applied changes that concern many members, and adds their summary.
    func summarize(_ events: inout [GuildEvent], of changes: [GuildChange]) {
        let undo = changes.lazy.compactMap(\.continuedUndo).first { $0.total > Self.mostSingleEvents }
        let isMany = events.count(where: \.isAboutMember) > Self.mostSingleEvents
        guard isMany || undo != nil else { return }
        for index in events.indices where events[index].isAboutMember { events[index].isSummarized = true }
        if !isMany, let undo, undo.status == .running, undo.finished < undo.total,
            !undo.finished.isMultiple(of: Self.undoItemsPerSummary)
        {
            return
        }
        events.append(membersSummary)
    }

    var membersSummary: GuildEvent {
        GuildEvent.object(.guildMembersRefresh) { writer in
            writer.field("guild_id", id)
            writer.field("member_count", members.count)
        }
    }
}

extension GuildEvent {
    /// Joins do not count. They come in steady batches, and each summary would make all clients ask again.
    fileprivate var isAboutMember: Bool {
        switch kind {
        case .guildMemberUpdate, .guildMemberRemove, .guildBanAdd, .guildBanRemove: audience == .everyone
        default: false
        }
    }
}

extension GuildChange {
    fileprivate var continuedUndo: Undo? {
        guard case .subject(let change as UndoChange) = self else { return nil }
        return switch change {
        case .advanced(let undo, _, _, _), .ended(let undo): undo
        case .started, .ceilingSet, .retentionReset: nil
        }
    }
}
