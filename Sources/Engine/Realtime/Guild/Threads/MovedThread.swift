import FluxCommands
import FluxCore
import FluxStore

/// A thread has moved. What the same request has edited is part of it, so neither channel's viewers see the other's version.
struct MovedThread: SubjectChange {
    let old: Channel
    let new: Channel

    func statements(_ state: GuildState) -> [Statement] {
        ThreadChange.updated(new).statements(state) + Statement.finishMove(of: new, from: old)
    }

    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] {
        Deed.diff(.threadUpdate, new.id, old, new)
    }

    func auditScope(named: [ChannelID], _ state: GuildState) -> AuditScope? {
        var scope = new.auditScope
        scope?.channelIDs += old.auditScope?.channelIDs ?? []
        return scope
    }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        // An undo may have restored it in its new channel already.
        guard let from = old.parentID, let to = new.parentID, state.threads[old.id]?.parentID == from else { return [] }
        let (gainers, losers) = state.readerChange(from: old, to: new)
        state.threads.move(new)
        let updates = GuildThreads.update(thread: new, &state)
        var events = [GuildThreads.goneEvent(old, for: losers, state)]
        events += GuildThreads.arrivals(of: new.id, for: gainers, listens: listens, &state) + updates

        if old.post != nil { state.noteTail(.messageDelete, of: old.id, in: from) }
        if new.post != nil, state.channels[to]?.lastMessageID.map({ $0 < new.id }) != false {
            state.withChannel(to) { $0.lastMessageID = new.id }
            events.append(state.channelEvent(to))
        }
        return events
    }
}

extension GuildThreads {
    /// THREAD_CREATE, which also brings a person's read state back. Every bot that sees the thread gets it, because libraries do not
    /// take a parent from THREAD_UPDATE. Bots hold no archived threads.
    static func arrivals(of id: ChannelID, for gainers: [UserID], listens: (UserID) -> Bool, _ state: inout GuildState)
        -> [GuildEvent]
    {
        guard let thread = state.threads[id], let details = thread.thread else { return [] }
        let listening = gainers.filter(listens)
        // As in `changingAccess`: a relay whose listeners were not known must see a control.
        let control: [GuildEvent] = listening.count < gainers.count ? [.access([])] : []
        let bots = details.isArchived ? [] : state.botIDs.filter { state.sees($0, thread) }
        let readers = Set(listening).subtracting(state.botIDs).union(bots).sorted()
        let others = readers.filter { details.members[$0] == nil }
        let shared = GuildEvent(.threadCreate, audience: .users(others)) { thread.write(to: &$0) }
        return control + (others.isEmpty ? [] : [shared])
            + readers.filter { details.members[$0] != nil }.map { userID in
                GuildEvent(.threadCreate, audience: .users([userID])) { thread.write(to: &$0, reader: userID) }
            }
    }
}

extension GuildState {
    /// Who gains a thread by its move, and who loses it. A public thread's losers are not listed, since they may be a whole guild.
    fileprivate mutating func readerChange(from old: Channel, to new: Channel) -> (gainers: [UserID], losers: Audience)
    {
        guard old.kind != .privateThread, let from = old.parentID, let to = new.parentID else {
            let (before, after) = (Set(readers(ofPrivate: old)), Set(readers(ofPrivate: new)))
            return (after.subtracting(before).sorted(), .users(before.subtracting(after).sorted()))
        }
        return (viewers(of: to, butNot: from), .onlyViewers(of: from, notOf: to))
    }
}
