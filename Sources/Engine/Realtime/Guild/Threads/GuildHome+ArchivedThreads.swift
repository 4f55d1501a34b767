import FluxCluster
import FluxCore
import FluxStore

/// Which archived threads and posts are in use. No others stay in memory, so a guild pays only for its active ones.
///
/// The others are marked as unloaded in Postgres. The mark is removed before the thread's log grows, so the next owner
/// knows every head that a relay may have missed (I6). The relays are told that head too, or the next owner would
/// assume a gap and end their sessions.
struct ThreadUses {
    struct Use {
        var count = 0
        /// Whether the thread has been in memory since this use began. A read that returns later is outdated.
        var wasLoaded = false
    }

    var uses: [ChannelID: Use] = [:]
    /// The threads in memory whose rows say that they are unloaded, or will once the lane has committed.
    var storedAsUnloaded: Set<ChannelID> = []
    /// Whether a batch is being marked, or waits for its retry. The next one waits, so that a failure is not repeated for each.
    var isUnloading = false
}

/// Loads archived threads for the commands and actors that use them, and unloads them afterwards.
extension GuildHome {
    /// Keeps channels in memory until `release`. Archived threads among them are loaded.
    func retain(_ ids: [ChannelID], isolation: isolated (any Actor)? = #isolation) async throws(APIError) {
        for id in ids {
            threadUses.uses[id, default: ThreadUses.Use()].count += 1
            if state?.channel(id) != nil { threadUses.uses[id]?.wasLoaded = true }
        }
        let missing = ids.filter { threadUses.uses[$0]?.wasLoaded == false && $0 != guildID }
        guard !missing.isEmpty, state != nil else { return }
        let stored: [Channel]
        do { stored = try await Threads(loop.services.database).batch(missing) } catch {
            release(ids)
            throw .notCommitted
        }
        // An active thread that is missing here has just been committed, and is about to be applied.
        for thread in stored where thread.thread?.isArchived == true {
            guard threadUses.uses[thread.id]?.wasLoaded == false, state?.channel(thread.id) == nil else { continue }
            threadUses.uses[thread.id]?.wasLoaded = true
            state?.load(thread: thread)
            // Its messages were not read with it.
            state?.deletedTails.insert(thread.id)
            if state?.threads[thread.id] != nil { threadUses.storedAsUnloaded.insert(thread.id) }
        }
    }

    func release(_ ids: [ChannelID]) {
        for id in ids {
            threadUses.uses[id]?.count -= 1
            guard threadUses.uses[id]?.count == 0 else { continue }
            threadUses.uses[id] = nil
            if threadUses.storedAsUnloaded.remove(id) != nil { state?.forget(thread: id) }
        }
        if ids.contains(where: { state?.threads.archived.contains($0) == true }) { unloadThreads() }
    }

    /// The archived threads in memory that may be unloaded, at most `GuildLimits.cleanupRows`.
    var unusedThreads: [Channel] {
        guard let state, !state.threads.archived.isEmpty, !threadUses.isUnloading else { return [] }
        var unused: [Channel] = []
        for id in state.threads.archived {
            guard threadUses.uses[id] == nil, let thread = state.threads[id],
                !GuildThreads.countsForSlowmode(thread, at: .now(), state)
            else { continue }
            unused.append(thread)
            if unused.count == GuildLimits.cleanupRows { break }
        }
        return unused
    }

    /// The threads count as in use until their marks are committed. A relay that began without an unmarked thread would lack a
    /// head that the next owner expects, and its sessions would end (I6).
    func unloadThreads() {
        let unused = unusedThreads
        guard !unused.isEmpty else { return }
        let ids = unused.map(\.id)
        do {
            try loop.commit(.statements([.unloadThreads(unused)]), slot: Slot(of: guildID), epoch: epoch) {
                [weak self] in self?.unloadSettled(ids, $0)
            }
        } catch { return cleanUp(after: Self.retryDelay) }
        for id in ids { threadUses.uses[id] = ThreadUses.Use(count: 1, wasLoaded: true) }
        threadUses.storedAsUnloaded.formUnion(ids)
        threadUses.isUnloading = true
    }

    private func unloadSettled(_ ids: [ChannelID], _ result: LaneOutcome.Result) {
        if result == .committed { return finishUnloading(ids) }
        threadUses.storedAsUnloaded.subtract(ids)
        loop.executor.eventLoop.scheduleTask(in: Self.retryDelay) { [weak self, weak loop] in
            if loop != nil { self?.finishUnloading(ids) }
        }
    }

    /// Releasing the threads forgets those that are marked, and tries the others again.
    private func finishUnloading(_ ids: [ChannelID]) {
        guard isCurrent else { return }
        threadUses.isUnloading = false
        release(ids)
        cleanUp()
    }

    /// A channel's log is about to grow. The next owner must then know its head, to find the events that a relay has missed (I6).
    func willLog(in id: ChannelID) {
        guard state?.threads.archived.contains(id) == true else { return }
        storedAsLoaded(id)
        // Each time, because `Threads.unloadQuiet` marks threads without telling their owner.
        commitInBackground(.loadThread(id))
    }

    /// A thread's row stops saying that it is unloaded, so the next owner will know its head. The relays are told it too, because
    /// one without it would seem to have missed the thread's messages, and its sessions would end (I6).
    func storedAsLoaded(_ id: ChannelID) {
        guard threadUses.storedAsUnloaded.remove(id) != nil, let thread = state?.threads[id], thread.lastSeq > 0
        else { return }
        let head = ChannelHead(channelID: id, sequence: thread.lastSeq, epoch: thread.epoch)
        publish(GuildEvent(.guildUpdate, body: [], audience: .nobody), .headAndVersion(head, version: version))
    }

    /// The view without the heads of deleted channels, and of unloaded threads that stand as it has shown them. They need no correction.
    /// - Returns: nil if the relay has missed events of an earlier owner in such a thread, or that cannot be ruled out.
    func withoutUnloadedThreads(_ view: RelayView, isolation: isolated (any Actor)? = #isolation) async -> RelayView? {
        var heads = view.heads
        let unknown = heads.keys.filter { succession.inherited.heads[$0] == nil }
        for start in stride(from: 0, to: unknown.count, by: Channels.batchLimit) {
            let ids = Array(unknown[start...].prefix(Channels.batchLimit))
            guard let stored = try? await loop.services.channelReads.batch(ids) else { return nil }
            for id in ids where stored[id] == nil { heads[id] = nil }
            for (id, thread) in stored {
                if heads[id] == ChannelHead(channelID: id, sequence: thread.lastSeq, epoch: thread.epoch) {
                    heads[id] = nil
                } else if thread.epoch < epoch, thread.lastSeq > heads[id]?.sequence ?? 0 {
                    return nil
                }
            }
        }
        return RelayView(heads: Array(heads.values), version: view.version)
    }
}

extension Realtime {
    /// Unloads the archived threads that are still marked as loaded, so that their guilds need not load them first.
    package func unloadQuietThreads() async throws {
        try await Threads(services.database).unloadQuiet()
    }
}
