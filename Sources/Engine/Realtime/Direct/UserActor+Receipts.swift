import FluxCluster
import FluxCore
import FluxStore

/// Read receipts (protocol 10.3).
extension UserActor {
    /// Hands a receipt to the lane.
    func commit(receipt: Change, _ pending: PendingCounters) {
        openCounters += 1
        pending.began()
        let ended = { [weak self] (result: LaneOutcome.Result) in
            pending.ended(result)
            self?.assumeIsolated { user in
                user.openCounters -= 1
                guard user.openCounters == 0 else { return }
                for waiting in exchange(&user.countersSettled, with: []) { waiting.resume() }
            }
        }
        do { try loop.commit(receipt, slot: slot, epoch: epoch, completion: ended) } catch { ended(.withdrawn) }
    }

    /// Returns when no receipt is in the lane.
    private func settleCounters() async {
        guard openCounters > 0 else { return }
        await withCheckedContinuation { openCounters > 0 ? countersSettled.append($0) : $0.resume() }
    }

    /// Queues the receipts of a plan once they are stored, so that a client which lists them misses none.
    func announceReceipts(of plan: UserPlan) {
        let receipts = plan.changes.filter(\.isReceipt)
        guard !receipts.isEmpty, isCurrent else { return }
        _ = state.apply(receipts)
        sendReceipts()
        setAlarm()
    }

    /// Lets others of DMs know how far the user has read, as far as they may be told now.
    func sendReceipts() {
        for outgoing in state.takeReceipts(at: .now()) {
            for recipient in outgoing.recipients {
                services.system.invoke(
                    UserCalls.receipt, on: .user(recipient), ReceiptUpdate(outgoing.receipt), replyOn: loop.index
                ) { _ in }
            }
        }
    }

    /// Somebody else of a DM has read.
    func receive(_ receipt: Receipt) {
        guard let event = state.receiptEvent(receipt) else { return }
        shownReceipts[receipt.channelID, default: [:]][receipt.userID] = receipt.seq
        emit(event.kind, body: event.body)
    }

    /// Prepares the changes that hide or reveal receipts. - Returns: the notices to commit with them.
    func prepareReceipts(for changes: [UserChange]) async throws(APIError) -> [OutboxEntry] {
        for change in changes {
            switch change {
            case .receiptsWithdrawn(let ids): return try await withdrawReceipts(from: ids)
            case .relationship(let side, _) where side.own.blocks != state.hasBlocked(side.peerID):
                // A receipt is frozen by the blocks at its write, which must be those that chose its recipients.
                await settleCounters()
                showReceiptsChanged(in: try await receiptViewers(of: side.peerID, in: Array(openDirects))[userID] ?? [])
            default: break
            }
        }
        return []
    }

    /// Call it before deleting the user's receipts. - Returns: the notices to those who see them.
    func withdrawReceipts(from ids: [ChannelID]) async throws(APIError) -> [OutboxEntry] {
        // Values on their way would bring back what is deleted now.
        await settleCounters()
        let viewers = try await receiptViewers(of: userID, in: ids)
        return try notices(viewers.mapValues(UserNotice.receiptsWithdrawn))
    }

    /// Makes the sessions list the receipts again. It may precede the change's commit, because their requests wait for this turn.
    func showReceiptsChanged(in ids: [ChannelID]) {
        for id in ids where openDirects.contains(id) && state.settings.readReceipts {
            shownReceipts[id] = nil
            emit(.readReceiptsUpdate, body: (["channel_id": JSON(id)] as JSON).encoded())
        }
    }

    private func receiptViewers(of reader: UserID, in ids: [ChannelID]) async throws(APIError) -> [UserID: [ChannelID]]
    {
        guard !ids.isEmpty else { return [:] }
        do { return try await services.directMessages.receiptViewers(of: reader, in: ids) } catch {
            throw .notCommitted
        }
    }
}
