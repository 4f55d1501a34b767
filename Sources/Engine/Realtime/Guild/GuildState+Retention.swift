import FluxCommands
import FluxCore
import FluxStore

/// Setting retention, and deleting the threads that it has emptied.
extension GuildState {
    /// The policy in force in a channel or thread.
    func retention(in id: ChannelID) -> Retention? {
        channels[threads[id]?.parentID ?? id].flatMap { $0.retention ?? guild.retention }
    }

    /// It needs ADMINISTRATOR, because it deletes in channels and private threads that no other permission shows.
    func setRetention(of id: ChannelID?, _ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require(.administrator)
        let retention = request.body.isNull ? nil : try Retention(json: request.body)
        guard let id else {
            var changed = guild
            changed.retention = retention?.checkInterval == nil ? nil : retention
            let reply = CommandReply.ok { writeGuild(changed, to: &$0, withCounts: false) }
            return GuildPlan(changes: changed == guild ? [] : [.guildUpdated(changed)], reply: reply)
        }
        guard let old = channel(id) else { throw .unknownChannel }
        guard old.kind != .category, !old.kind.isThread else { throw .wrongChannelKind }
        var changed = old
        changed.retention = retention
        return GuildPlan(
            changes: changed == old ? [] : [.channelUpdated(changed)], reply: .ok { changed.write(to: &$0) })
    }

    /// Only an archived thread goes: a message for it waits for the guild's turn, so none is acknowledged and then lost (I3).
    func expire(thread id: ChannelID, at now: Timestamp) -> GuildPlan {
        guard let thread = threads[id], let details = thread.thread, details.isArchived,
            let cutoff = retention(in: id)?.messageCutoff(at: now), (thread.lastMessageID ?? id) < cutoff,
            details.createdAt < cutoff.timestamp
        else { return GuildPlan(reply: DeletedCount(count: 0).reply) }
        return GuildPlan(changes: [.threadDeleted(id)], reply: DeletedCount(count: 1).reply)
    }

    func retentionStatements(for change: GuildChange) -> [Statement] {
        switch change {
        case .guildUpdated(let new) where new.retention != guild.retention:
            Retentions.set(new.retention, in: nil, of: guild.id)
        case .channelUpdated(let new) where new.retention != channels[new.id]?.retention:
            Retentions.set(new.retention, in: new.id, of: guild.id)
        case .channelDeleted(let id) where channels[id]?.retention != nil: Retentions.set(nil, in: id, of: guild.id)
        default: []
        }
    }
}
