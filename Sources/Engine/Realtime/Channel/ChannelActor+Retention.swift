import FluxCommands
import FluxCore
import FluxStore

/// Removes what has expired. Each write checks the policy and the pins as they stand, so a late or repeated command does no harm.
extension ChannelActor {
    /// The policy in force when a command began, and the changes that can still be undone.
    private struct Expiry {
        let policy: Retention
        let history: RetentionHistory
        let guildID: GuildID
    }

    func expire(_ ids: [MessageID]) async throws -> CommandReply {
        await pinsMayHaveGone(with: try await expireBetweenPins(ids))
        return .nothing
    }

    /// Returns the deleted messages.
    private func expireBetweenPins(_ ids: [MessageID]) async throws -> [Message] {
        guard await pinTurns.enter() else { throw APIError.notCommitted }
        defer { pinTurns.leave() }
        guard let expiry = try await expiry() else { return [] }
        for message in try await standing(ids) where verdict(on: message, expiry) == .removeFiles {
            try await removeExpiredFiles(of: message.id, expiry)
        }
        // Read again, because an edit may have given a file some text meanwhile.
        let expired = try await standing(ids).filter { verdict(on: $0, expiry) == .delete }
        guard !expired.isEmpty else { return [] }
        let kept = keptDeletion(of: expired, expiry) { $0 != .delete }
        let (id, policy, cutoff, isGone) = (channelID, expiry.policy, services.database.purgeCutoff, isDeleted)
        // A change of the policy, or a post's pin, may be ahead of the titles in the guild's turn.
        let isDue: @Sendable (GuildState) -> Bool = { state in
            guard isGone || state.retention(in: id) == policy else { return false }
            guard state.threads[id]?.post?.isPinned == true, let first = expired.first(where: { $0.id == id }) else {
                return true
            }
            return policy.verdict(on: first, startsPinnedPost: true, at: cutoff) == .delete
        }
        try await recordDeletion(of: expired, by: nil, keeping: kept, isExpiry: true, removingTitlesIf: isDue) {
            guard expired.allSatisfy({ verdict(on: $0, expiry) == .delete }) else { throw APIError.notCommitted }
        }
        return expired
    }

    private func removeExpiredFiles(of id: MessageID, _ expiry: Expiry) async throws {
        do {
            try await withMessage(id) { channel, entry, message in
                guard channel.verdict(on: message, expiry) == .removeFiles else { return }
                if let kept = channel.keptDeletion(of: [message], expiry, spares: { $0 == .keep }) {
                    try await channel.commit(kept.keepingFiles(of: message))
                }
                var changed = message
                changed.attachments = []
                changed.flags |= Retention.filesExpiredFlag
                try await channel.store(changed, over: message, in: entry, by: nil) {
                    guard channel.verdict(on: message, expiry) == .removeFiles else { throw Overtaken() }
                }
            }
        } catch  where error as? APIError == .unknownMessage {
            // Its files have gone with it.
        }
    }

    /// The history is read after the policy, so it has the change that made that policy.
    private func expiry() async throws(APIError) -> Expiry? {
        guard let home else { return nil }
        do throws(StoreError) {
            var policy = home.state?.retention(in: channelID)
            // The guild does not hold the policy of a deleted channel.
            if isDeleted {
                policy =
                    try await Retentions(services.database).own(of: channelID, in: home.guildID)
                    ?? home.state?.guild.retention
            }
            guard let policy, home.state?.isRetentionPaused != true else { return nil }
            let history = try await KeptMessages(services.database).retentionHistory(of: channelID, in: home.guildID)
            return Expiry(policy: policy, history: history, guildID: home.guildID)
        } catch { throw .notCommitted }
    }

    /// - Parameter spares: whether an earlier policy's verdict would have left what is removed now.
    private func keptDeletion(of messages: [Message], _ expiry: Expiry, spares: (Retention.Verdict) -> Bool)
        -> KeptDeletion?
    {
        var items: [MessageID: Snowflake] = [:]
        for message in messages { items[message.id] = expiry.history.item { spares(verdict(of: $0, on: message)) }?.id }
        return items.isEmpty ? nil : KeptDeletion(items, in: channelID, of: expiry.guildID)
    }

    /// A policy that has been replaced removes nothing more. The new one has a pass of its own.
    private func verdict(on message: Message, _ expiry: Expiry) -> Retention.Verdict {
        isDeleted || home?.state?.retention(in: channelID) == expiry.policy
            ? verdict(of: expiry.policy, on: message) : .keep
    }

    private func verdict(of policy: Retention?, on message: Message) -> Retention.Verdict {
        let startsPinnedPost = message.id == channelID && home?.state?.threads[channelID]?.post?.isPinned == true
        return policy?.verdict(
            on: active[message.id]?.message ?? message, startsPinnedPost: startsPinnedPost,
            at: services.database.purgeCutoff) ?? .keep
    }
}
