import FluxCluster
import FluxCore
import FluxStore

/// Writes read marks and receipts behind. The lane keeps only the latest value of each.
extension UserActor {
    struct MarkWrite {
        let counter: UserWrites.Counter
        let pending: PendingCounters
    }

    /// The longest pause before a mark's failed write is retried, in seconds.
    private static let longestBackoff: Int64 = 64

    /// The channels whose latest mark is not committed.
    var unstoredMarks: Set<ChannelID> { Set(markWrites.keys) }

    /// Hands a value to the lane. - Parameter backoff: the seconds until a mark is retried if this write fails.
    func commit(_ counter: UserWrites.Counter, _ pending: PendingCounters, backoff: Int64 = 1) {
        let (channelID, writer) = (counter.key.second, ObjectIdentifier(pending))
        if counter.key == .readState(userID, channelID) {
            markWrites[channelID] = MarkWrite(counter: counter, pending: pending)
        }
        openCounters += 1
        pending.began()
        let ended = { [weak self] (result: LaneOutcome.Result) in
            pending.ended(result)
            self?.assumeIsolated { user in
                if counter.key == .readState(user.userID, channelID) {
                    user.markWritten(in: channelID, by: writer, result, backoff: backoff)
                }
                user.counterSettled()
            }
        }
        do {
            try loop.commit(.counter(counter.key, counter.statement), slot: slot, epoch: epoch, completion: ended)
        } catch { ended(.withdrawn) }
    }

    /// Writes a channel's mark again, unless it is stored or gone.
    func rewriteMark(in channelID: ChannelID, _ pending: PendingCounters, backoff: Int64 = 1) {
        guard let write = markWrites[channelID] else { return }
        guard state.readMarks[channelID] != nil else { return forgetWrite(in: channelID) }
        commit(write.counter, pending, backoff: backoff)
    }

    /// Sessions have been shown the mark, so a failed write is retried for as long as this actor lives (I12).
    private func markWritten(
        in channelID: ChannelID, by writer: ObjectIdentifier, _ result: LaneOutcome.Result, backoff: Int64
    ) {
        guard isLatest(writer, in: channelID), result != .lost else { return }
        guard result != .committed else { return forgetWrite(in: channelID) }
        retryMark(in: channelID, by: writer, after: backoff)
    }

    private func retryMark(in channelID: ChannelID, by writer: ObjectIdentifier, after backoff: Int64) {
        loop.executor.eventLoop.scheduleTask(in: .seconds(backoff)) { [weak self] in
            self?.assumeIsolated { user in
                guard user.isCurrent, user.isLatest(writer, in: channelID) else { return }
                // The change that has the turn may be deleting the mark's row, which a write would bring back.
                guard user.turns.isIdle else { return user.retryMark(in: channelID, by: writer, after: 1) }
                user.rewriteMark(in: channelID, PendingCounters(), backoff: min(2 * backoff, Self.longestBackoff))
            }
        }
    }

    private func isLatest(_ writer: ObjectIdentifier, in channelID: ChannelID) -> Bool {
        markWrites[channelID].map { ObjectIdentifier($0.pending) } == writer
    }

    private func forgetWrite(in channelID: ChannelID) {
        // Most users are idle, and an emptied dictionary would keep its memory.
        if markWrites.count == 1 { markWrites = [:] } else { markWrites[channelID] = nil }
    }

    private func counterSettled() {
        openCounters -= 1
        guard openCounters == 0 else { return }
        for waiting in exchange(&countersSettled, with: []) { waiting.resume() }
    }

    /// Returns when the fate of every value in the lane is known.
    func settleCounters() async {
        guard openCounters > 0 else { return }
        await withCheckedContinuation { openCounters > 0 ? countersSettled.append($0) : $0.resume() }
    }
}
