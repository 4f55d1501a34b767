import FluxCore
import FluxStore

/// The statements that make changes durable.
extension GuildState {
    /// The writes of the changes of one plan, which go into one transaction. Asked before they are applied.
    package func statements(for changes: [GuildChange]) -> [Statement] {
        changes.flatMap { statements(for: $0) + retentionStatements(for: $0) }
    }

    private func statements(for change: GuildChange) -> [Statement] {
        switch change {
        case .guildCreated(let founding): founding.statements
        case .guildUpdated(let guild): [.updateGuild(guild)]
        case .guildDeleted: [.deleteGuild(guild.id)]

        case .channelCreated(let channel): Self.insertion(of: channel, guild.id)
        case .channelUpdated(let channel):
            [.updateChannel(channel)] + overwriteStatements(for: channel) + publicationStatements(for: channel)
        case .threadDeleted(let id) where threads[id]?.post != nil: [.deletePost(id)]
        case .channelDeleted(let id), .threadDeleted(let id): [.deleteChannel(id, guildID: guild.id)]

        case .roleCreated(let role): [.insertRole(role)]
        case .roleUpdated(let role): [.updateRole(role)]
        case .rolesMoved(let positions): [.updateRolePositions(positions, guildID: guild.id)]
        case .roleDeleted(let id):
            [
                .deleteRole(id, guildID: guild.id),
                .removeRole(id, from: targets([id]).suffix(GuildLimits.cleanupRows), guildID: guild.id),
            ]

        case .emojiChanged(let emoji): [.putEmoji(emoji)]
        case .emojiDeleted(let id): [.deleteEmoji(id, guildID: guild.id)]
        case .stickerChanged(let sticker): [.putSticker(sticker)]
        case .stickerDeleted(let id): [.deleteSticker(id)]
        case .soundChanged(let sound): [.putSound(sound)]
        case .soundDeleted(let id): [.deleteSound(id)]

        case .memberAdded(let member, _): [.insertMember(member)]
        case .memberUpdated(let member): [.updateMember(member)]
        case .memberRemoved(let userID): [.deleteMember(userID, guildID: guild.id)]
        case .absentMuteSet(let userID, let mute): [.setAbsentMute(mute, of: userID, guildID: guild.id)]
        case .userChanged, .integrationCreated, .integrationDeleted: []

        case .banAdded(let ban, _, let moderator): [.insertBan(ban, by: moderator)]
        case .banRemoved(let userID, _): [.deleteBan(userID, guildID: guild.id)]

        case .inviteCreated(let invite): [.insertInvite(invite)]
        case .inviteUsed(let code, let userID): [.useInvite(code, by: userID)]
        case .inviteDeleted(let code): [.deleteInvite(code)]
        case .threadCreated(let thread):
            [.insertChannel(thread), .putThread(thread)]
                + (thread.thread?.members ?? [:]).map {
                    Statement.insertThreadMember($0.key, of: thread.id, at: $0.value)
                }
        case .postCreated(let post, let message):
            statements(for: .threadCreated(post)) + [
                .putPost(post), LaneStatements.insertMessages([MessageRow(message)]),
                .setNewestPost(post.id, in: post.parentID ?? post.id),
            ]
        case .threadImported(let thread):
            statements(for: .threadCreated(thread))
                + (thread.post == nil
                    ? [] : [.putPost(thread), .setNewestPost(thread.id, in: thread.parentID ?? thread.id)])
        case .threadUpdated(let thread):
            [.updateChannel(thread), .putThread(thread)] + (thread.post == nil ? [] : [Statement.putPost(thread)])
        case .threadJoined(let id, let users, let moment): users.map { .insertThreadMember($0, of: id, at: moment) }
        case .threadLeft(let id, let userID): [.deleteThreadMember(userID, of: [id])]
        case .ruleChanged(let rule): [.putRule(rule)]
        case .ruleDeleted(let rule): [.deleteRule(rule)]
        case .safetyChanged(let safety): [.putSafety(safety, of: guild.id)]
        case .newMembers(let change): [change.statement(in: guild.id)]
        case .stageChanged(let stage): [.putStage(stage)]
        case .stageClosed(let stage): [.deleteStage(stage)]
        case .scheduledEvent(let change): [change.statement(in: guild.id)]
        case .webhookChanged(let webhook, let old):
            [old == nil ? Statement.insertWebhook(webhook) : .updateWebhook(webhook)]
                + (webhook.face.avatar.map { [Statement.keepWebhookPicture($0, in: webhook.channelID)] } ?? [])
        case .webhookDeleted(let webhook): [.deleteWebhook(webhook.id)]
        case .commandPermissionsChanged(let permissions, _): [.setCommandPermissions(permissions)]
        case .audited(let entry): [.insertAuditEntry(entry)]
        }
    }

    /// Only the overwrites that differ from what is stored.
    private func overwriteStatements(for channel: Channel) -> [Statement] {
        let (put, gone) = channel.overwrites.changes(from: channels[channel.id]?.overwrites ?? [])
        return gone.map { .deleteOverwrite($0.id, channelID: channel.id, guildID: guild.id) }
            + put.map { .putOverwrite($0, channelID: channel.id, guildID: guild.id) }
    }

    fileprivate static func insertion(of channel: Channel, _ guildID: GuildID) -> [Statement] {
        [.insertChannel(channel)]
            + channel.overwrites.map { .putOverwrite($0, channelID: channel.id, guildID: guildID) }
    }
}

extension GuildFounding {
    /// The writes that make the guild durable.
    var statements: [Statement] {
        var statements: [Statement] = [.insertGuild(guild), .insertRole(everyone)]
        statements += roles.map { Statement.insertRole($0) }
        statements += channels.flatMap { GuildState.insertion(of: $0, guild.id) }
        return statements + [.insertMember(owner)]
    }
}
