import FluxCommands
import FluxCore
import FluxStore

/// Setting retention.
extension GuildState {
    /// The policy in force in a channel or thread.
    func retention(in id: ChannelID) -> Retention? {
        channels[threads[id]?.parentID ?? id].flatMap { $0.retention ?? guild.retention }
    }

    /// Nothing expires between the items of an undo, where a channel or thread may have a shorter policy than both before and after it.
    /// Every undo that can cause that has a ceiling.
    var isRetentionPaused: Bool { ceiling != nil }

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

    func retentionStatements(for change: GuildChange) -> [Statement] {
        switch change {
        case .guildUpdated(let new) where new.retention != guild.retention:
            Retentions.set(new.retention, in: nil, of: guild.id)
        case .channelUpdated(let new) where new.retention != channels[new.id]?.retention:
            Retentions.set(new.retention, in: new.id, of: guild.id)
        default: []
        }
    }
}
