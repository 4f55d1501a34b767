import FluxCommands
import FluxCore
import FluxStore

/// Removes what has expired. Each write checks the policy and the pins as they stand, so a late or repeated command does no harm.
extension ChannelActor {
    func expire(_ ids: [MessageID]) async throws -> CommandReply {
        await pinsMayHaveGone(with: try await expireBetweenPins(ids))
        return .nothing
    }

    /// Returns the deleted messages.
    private func expireBetweenPins(_ ids: [MessageID]) async throws -> [Message] {
        guard await pinTurns.enter() else { throw APIError.notCommitted }
        defer { pinTurns.leave() }
        let kept = try await policyWhileDeleted()
        for message in try await standing(ids) where verdict(on: message, kept) == .removeFiles {
            try await removeExpiredFiles(of: message.id, kept)
        }
        // Read again, because an edit may have given a file some text meanwhile.
        let expired = try await standing(ids).filter { verdict(on: $0, kept) == .delete }
        guard !expired.isEmpty else { return [] }
        try await recordDeletion(of: expired, by: nil, isExpiry: true) {
            guard expired.allSatisfy({ verdict(on: $0, kept) == .delete }) else { throw APIError.notCommitted }
        }
        return expired
    }

    private func removeExpiredFiles(of id: MessageID, _ kept: Retention?) async throws {
        do {
            try await withMessage(id) { channel, entry, message in
                guard channel.verdict(on: message, kept) == .removeFiles else { return }
                var changed = message
                changed.attachments = []
                changed.flags |= Retention.filesExpiredFlag
                try await channel.store(changed, over: message, in: entry, by: nil) {
                    guard channel.verdict(on: message, kept) == .removeFiles else { throw Overtaken() }
                }
            }
        } catch  where error as? APIError == .unknownMessage {
            // Its files have gone with it.
        }
    }

    /// The guild does not hold the policy of a deleted channel.
    private func policyWhileDeleted() async throws(APIError) -> Retention? {
        guard isDeleted, let home else { return nil }
        do {
            return try await Retentions(services.database).own(of: channelID, in: home.guildID)
                ?? home.state?.guild.retention
        } catch { throw .notCommitted }
    }

    private func verdict(on message: Message, _ kept: Retention?) -> Retention.Verdict {
        let startsPinnedPost = message.id == channelID && home?.state?.threads[channelID]?.post?.isPinned == true
        return (isDeleted ? kept : home?.state?.retention(in: channelID))?
            .verdict(
                on: active[message.id]?.message ?? message, startsPinnedPost: startsPinnedPost,
                at: services.database.purgeCutoff)
            ?? .keep
    }
}
