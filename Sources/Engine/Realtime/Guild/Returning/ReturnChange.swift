import FluxCommands
import FluxCore
import FluxStore

/// The changes that `Returns` plans. They name only what they add, so that the joins of one batch do not overwrite each other's.
enum ReturnChange: SubjectChange {
    /// What one member gets back beside their member object.
    struct Belongings {
        let userID: UserID
        let at: Timestamp
        var overwrites: [ChannelID: Overwrite] = [:]
        var threadIDs: [ChannelID] = []
        var followedIDs: [ChannelID] = []
    }

    case given(Belongings)
    case stored([Removal])

    func statements(_ state: GuildState) -> [Statement] {
        switch self {
        case .given(let given):
            given.overwrites.map { .putOverwrite($1, channelID: $0, guildID: state.id) }
                + [.rejoinThreads(given.threadIDs, following: given.followedIDs, as: given.userID, at: given.at)]
        case .stored(let removals): [.updateRemovals(removals, from: state.id)]
        }
    }

    /// The undo has its own entries.
    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] { [] }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        guard case .given(let given) = self else { return [] }
        let userID = given.userID
        let updates = given.overwrites.sorted { $0.key < $1.key }.compactMap { id, overwrite -> GuildChange? in
            guard var channel = state.channels[id] else { return nil }
            let index = channel.overwrites.firstIndex { $0.id == userID }
            if let index { channel.overwrites[index] = overwrite } else { channel.overwrites.append(overwrite) }
            return .channelUpdated(channel)
        }
        var events = state.apply(updates, at: now, listens: listens)
        for (ids, onlyFollows) in [(given.threadIDs, false), (given.followedIDs, true)] {
            for id in ids where state.threads[id]?.thread.map({ $0.members[userID] == nil }) == true {
                let joined = GuildThreads.join(thread: id, [userID], at: given.at, onlyFollows: onlyFollows, &state)
                // The first event shows them the thread, whose channel may have been closed to them since.
                let sees = state.threads[id].map { state.sees(userID, $0) } ?? false
                events += sees ? joined : joined.suffix(1)
            }
        }
        return events
    }
}
