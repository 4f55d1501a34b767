import FluxCore
import FluxStore

/// The statements that make changes durable.
extension GuildState {
    /// The writes of the changes of one plan, which go into one transaction. Asked before they are applied.
    func statements(for changes: [GuildChange], cutoff: Timestamp? = nil) -> [Statement] {
        var (state, all) = (self, removalStatements(for: changes))
        var rest = changes[...]
        while let change = rest.first {
            let leavers: [UserID] = rest.popRun { if case .memberRemoved(let id) = $0 { id } else { nil } }
            guard leavers.isEmpty else {
                all.append(.deleteMembers(leavers, guildID: guild.id, cutoff: cutoff))
                all += leavers.flatMap { unstoredRoleStatements(for: .memberRemoved($0)) }
                continue
            }
            rest.removeFirst()
            all += state.statements(for: change) + state.retentionStatements(for: change)
            all += unstoredRoleStatements(for: change)
            // An undo may go on to change the channel, and only the differences are written.
            if let channel = change.restoredChannel?.channel, !channel.kind.isThread { state.insert(channel) }
        }
        return all
    }

    private func statements(for change: GuildChange) -> [Statement] {
        switch change {
        case .guildCreated(let founding): founding.statements
        case .guildUpdated(let guild): [.updateGuild(guild)]
        case .guildDeleted: [.deleteGuild(guild.id)]

        case .channelCreated(let channel): Self.insertion(of: channel, guild.id)
        case .channelUpdated(let channel):
            [.updateChannel(channel)] + overwriteStatements(for: channel) + Publications.statements(for: channel, self)
        case .channelDeleted(let id): [.deleteChannel(id, guildID: guild.id)]

        case .roleCreated(let role): [.insertRole(role)]
        case .roleUpdated(let role): [.updateRole(role)]
        case .rolesMoved(let positions): [.updateRolePositions(positions, guildID: guild.id)]
        case .roleDeleted(let id):
            [
                .deleteRole(id, guildID: guild.id),
                .removeRole(id, from: targets([id]).suffix(GuildLimits.cleanupRows), guildID: guild.id),
            ]

        case .memberAdded(let member, _): [.insertMember(member)]
        case .memberUpdated(let member): [.updateMember(member)]
        // A run of these is one statement.
        case .memberRemoved: []
        case .absentMuteSet(let userID, let mute): [.setAbsentMute(mute, of: userID, guildID: guild.id)]
        case .userChanged: []

        case .subject(let change): change.statements(self)
        case .audited(let entry):
            [.insertAuditEntry(entry)] + entry.replacedPictures.map { .keepFormerPicture($0, of: id) }
        }
    }

    /// Only the overwrites that differ from what is stored.
    private func overwriteStatements(for channel: Channel) -> [Statement] {
        let (put, gone) = channel.overwrites.changes(from: channels[channel.id]?.overwrites ?? [])
        return gone.map { .deleteOverwrite($0.id, channelID: channel.id, guildID: guild.id) }
            + put.map { .putOverwrite($0, channelID: channel.id, guildID: guild.id) }
    }

    static func insertion(of channel: Channel, _ guildID: GuildID) -> [Statement] {
        [.insertChannel(channel)]
            + channel.overwrites.map { .putOverwrite($0, channelID: channel.id, guildID: guildID) }
    }
}
