import FluxCluster
import FluxCore

@testable import FluxCommands

extension WireSample {
    // They differ, so that swapped fields change the bytes.
    static let (a, b, c) = (Snowflake(11), Snowflake(12), Snowflake(13))
    private static let files = [
        Attachment(id: AttachmentID(3), filename: "a.png", size: 9, contentType: "image/png", width: 1, height: 2)
    ]
    private static let (emoji, time) = (Emoji(id: c, name: "x", animated: true), Timestamp(milliseconds: 7))
    private static let sender = WebhookSender(face: WebhookProfile(name: "w"), interaction: ["a": 1])
    static let followed = FollowedChannel(id: a, name: "n", guildID: b, guildName: "g", guildIcon: "i")

    /// At least one of each operation. A tag without a sample does not compile.
    static var operations: [WireSample] {
        let caller = Caller(userID: a, isBot: true)
        let lists: [[any WireCodable]] = [
            GuildOperation.Tag.allCases.flatMap { samples($0) } as [GuildOperation],
            ChannelOperation.Tag.allCases.flatMap { samples($0) } as [ChannelOperation],
            UserOperation.Tag.allCases.flatMap { samples($0) } as [UserOperation],
            IntegrationOperation.Tag.allCases.flatMap { samples($0) } as [IntegrationOperation],
            StickerOperation.Tag.allCases.flatMap { samples($0) } as [StickerOperation],
            SenderOperation.Tag.allCases.flatMap { samples($0) } as [SenderOperation],
            GroupOperation.Tag.allCases.flatMap { samples($0) } as [GroupOperation],
            CrosspostOperation.Tag.allCases.flatMap { samples($0) } as [CrosspostOperation],
            ReminderOperation.Tag.allCases.flatMap { samples($0) } as [ReminderOperation],
            ChannelOperation.Page.Tag.allCases.flatMap { samples($0) } as [ChannelOperation.Page],
            ChannelScope.Tag.allCases.flatMap { samples($0) } as [ChannelScope],
            [
                GuildCommand(caller: caller, reason: "r", idempotencyKey: 5, operation: .update, body: ["name": "n"]),
                ChannelCommand(caller: caller, reason: "r", idempotencyKey: 5, operation: .get),
                UserCommand(caller: caller, reason: "r", idempotencyKey: 5, operation: .get),
            ],
        ]
        return lists.joined().map { WireSample($0) }
    }

    private static func samples(_ tag: GuildOperation.Tag) -> [GuildOperation] {
        switch tag {
        case .create: [.create]
        case .get: [.get(withCounts: true)]
        case .summary: [.summary(withCounts: true)]
        case .preview: [.preview]
        case .update: [.update]
        case .setIncidentActions: [.setIncidentActions]
        case .delete: [.delete]
        case .leave: [.leave]
        case .listChannels: [.listChannels]
        case .channel: [.channel(a)]
        case .createChannel: [.createChannel]
        case .reorderChannels: [.reorderChannels]
        case .updateChannel: [.updateChannel(a)]
        case .deleteChannel: [.deleteChannel(a)]
        case .setOverwrite: [.setOverwrite(a, target: b)]
        case .deleteOverwrite: [.deleteOverwrite(a, target: b)]
        case .setPublished: [.setPublished(a, true)]
        case .setRetention: [.setRetention(a)]
        case .undo: UndoOperation.allCases.map { .undo($0) }
        case .suspension: SuspensionOperation.allCases.map { .suspension($0) }
        case .member: [.member(a)]
        case .listMembers: [.listMembers(after: a, limit: 5)]
        case .searchMembers: [.searchMembers(query: "q", limit: 5)]
        case .updateMember: [.updateMember(a)]
        case .updateOwnMember: [.updateOwnMember]
        case .addRole: [.addRole(a, b)]
        case .removeRole: [.removeRole(a, b)]
        case .kick: [.kick(a)]
        case .addMember: [.addMember(a)]
        case .countPrune: [.countPrune]
        case .prune: [.prune]
        case .listBans: [.listBans(before: a, after: b, limit: 5)]
        case .getBan: [.getBan(a)]
        case .ban: [.ban(a)]
        case .bulkBan: [.bulkBan]
        case .unban: [.unban(a)]
        case .listRoles: [.listRoles]
        case .role: [.role(a)]
        case .roleMemberCounts: [.roleMemberCounts]
        case .createRole: [.createRole]
        case .updateRole: [.updateRole(a)]
        case .reorderRoles: [.reorderRoles]
        case .deleteRole: [.deleteRole(a)]
        case .listEmojis: [.listEmojis]
        case .emoji: [.emoji(a)]
        case .createEmoji: [.createEmoji(a, isAnimated: true)]
        case .updateEmoji: [.updateEmoji(a)]
        case .deleteEmoji: [.deleteEmoji(a)]
        case .createInvite: [.createInvite(a, code: "c")]
        case .invite: [.invite(code: "c", withCounts: true)]
        case .acceptInvite: [.acceptInvite(code: "c")]
        case .deleteInvite: [.deleteInvite(code: "c")]
        case .listInvites: [.listInvites(a)]
        case .addBot: [.addBot(a, permissions: .viewChannel)]
        case .listIntegrations: [.listIntegrations]
        case .deleteIntegration: [.deleteIntegration(a)]
        case .access: [.access(.all)]
        case .publish: [.publish(.reportUpdate, to: .viewChannel, in: a)]
        case .integration: [.integration(.deleteWebhook(a))]
        case .sticker: [.sticker(.list)]
        case .thread: ThreadOperation.allCases.map { .thread($0, a, target: b) }
        case .safety: SafetyOperation.allCases.map { .safety($0, rule: a) }
        case .voice: VoiceOperation.allCases.map { .voice($0, a) }
        case .scheduledEvent: ScheduledEventOperation.allCases.map { .scheduledEvent($0, a, exception: b) }
        case .deletedItem: DeletedItemOperation.allCases.map { .deletedItem($0, a) }
        case .permissions: PermissionOperation.allCases.map { .permissions($0, a, member: b) }
        case .sound: SoundOperation.allCases.map { .sound($0, a) }
        case .newMembers: NewMemberOperation.allCases.map { .newMembers($0, request: a) }
        case .imports: ImportOperation.allCases.map { .imports($0, member: a) }
        }
    }

    private static func samples(_ tag: ChannelOperation.Tag) -> [ChannelOperation] {
        switch tag {
        case .get: [.get]
        case .send: [.send(attachments: files)]
        case .sendScheduled: [.sendScheduled(a, revision: 2, attachments: [])]
        case .edit: [.edit(a, attachments: [])]
        case .delete: [.delete(a)]
        case .bulkDelete: [.bulkDelete]
        case .history: [.history(.around(a), limit: 5)]
        case .message: [.message(a)]
        case .checkFileReader: [.checkFileReader]
        case .restoreMessages: [.restoreMessages(after: a)]
        case .setPostHidden: [.setPostHidden(a, true)]
        case .typing: [.typing]
        case .addReaction: [.addReaction(a, emoji)]
        case .removeReaction: [.removeReaction(a, emoji, b)]
        case .clearReactions: [.clearReactions(a, emoji)]
        case .listReactions: [.listReactions(a, emoji, after: b, limit: 5)]
        case .pins: [.pins(before: time, limit: 5, legacy: true)]
        case .pin: [.pin(a)]
        case .unpin: [.unpin(a)]
        case .changeGroup: [.changeGroup(.edit)]
        case .setRinging: [.setRinging(true)]
        case .streamPreview: [.streamPreview(a)]
        case .setStreamPreview: [.setStreamPreview]
        case .encoder: EncoderOperation.allCases.map { .encoder($0) }
        case .events: [.events(after: 5, limit: 9, epoch: 3)]
        case .onBehalf: [.onBehalf(sender, .edit(a, attachments: files))]
        case .vote: [.vote(a)]
        case .voters: [.voters(a, answer: 2, after: b, limit: 5)]
        case .closePoll: [.closePoll(a)]
        case .crosspost: [.crosspost(.publish(a))]
        case .expunge: [.expunge(a, file: b)]
        case .expungeMany: [.expungeMany([a, b])]
        case .expire: [.expire([a, b])]
        case .showPreviews: [.showPreviews(a, editedAt: time, links: ["l"])]
        case .createPost: [.createPost(a, attachments: files)]
        case .move: [.move(a, to: b, files: [c], copies: [a])]
        case .posts: [.posts([a, b])]
        case .imports: HistoryOperation.allCases.map { .imports($0, a) }
        }
    }

    private static func samples(_ tag: UserOperation.Tag) -> [UserOperation] {
        switch tag {
        case .get: [.get]
        case .updateProfile: [.updateProfile]
        case .delete: [.delete]
        case .listRelationships: [.listRelationships]
        case .requestFriend: [.requestFriend(a)]
        case .setRelationship: [.setRelationship(a)]
        case .removeRelationship: [.removeRelationship(a)]
        case .updateRelationship: [.updateRelationship(a)]
        case .listDirectMessages: [.listDirectMessages]
        case .openDirectMessage: [.openDirectMessage]
        case .closeDirectMessage: [.closeDirectMessage(a)]
        case .acknowledge: [.acknowledge(a, b)]
        case .acknowledgeMany: [.acknowledgeMany]
        case .receipts: [.receipts(a)]
        case .settings: [.settings]
        case .updateSettings: [.updateSettings]
        case .updateGuildSettings: [.updateGuildSettings(a)]
        case .note: [.note(a)]
        case .setNote: [.setNote(a)]
        case .setEntry: [.setEntry(table: 4, a)]
        case .savedMessages: [.savedMessages]
        case .saveMessage: [.saveMessage(a, b)]
        case .unsaveMessage: [.unsaveMessage(a)]
        case .dismissMention: [.dismissMention(a)]
        case .reminder: [.reminder(.list)]
        case .expectDirectMessage: [.expectDirectMessage(proposed: a, from: b)]
        case .acceptMessageRequest: [.acceptMessageRequest(a)]
        case .publish: [.publish(.reportUpdate)]
        case .reach: [.reach]
        case .secondFactorChanged: [.secondFactorChanged]
        }
    }

    private static func samples(_ tag: IntegrationOperation.Tag) -> [IntegrationOperation] {
        switch tag {
        case .createWebhook: [.createWebhook(a, token: "t", origin: "o")]
        case .createApplicationWebhook: [.createWebhook(a, token: "t", origin: "o", application: b)]
        case .updateWebhook: [.updateWebhook(a, origin: "o")]
        case .deleteWebhook: [.deleteWebhook(a)]
        case .resetWebhookToken: [.resetWebhookToken(a, token: "t")]
        case .follow: [.follow(followed, into: c, token: "t")]
        case .setCommandPermissions: [.setCommandPermissions(a, b)]
        case .setPluginRoles: [.setPluginRoles(plugin: "p")]
        }
    }

    private static func samples(_ tag: StickerOperation.Tag) -> [StickerOperation] {
        switch tag {
        case .list: [.list]
        case .get: [.get(a)]
        case .create: [.create(a, .png)]
        case .update: [.update(a)]
        case .delete: [.delete(a)]
        }
    }

    private static func samples(_ tag: SenderOperation.Tag) -> [SenderOperation] {
        switch tag {
        case .send: [.send(attachments: files)]
        case .ephemeral: [.ephemeral(a, attachments: [])]
        case .message: [.message(a)]
        case .edit: [.edit(a, attachments: [])]
        case .delete: [.delete(a)]
        case .createPost: [.createPost(a, attachments: [])]
        }
    }

    private static func samples(_ tag: GroupOperation.Tag) -> [GroupOperation] {
        switch tag {
        case .edit: [.edit]
        case .add: [.add(a)]
        case .remove: [.remove(a)]
        }
    }

    private static func samples(_ tag: CrosspostOperation.Tag) -> [CrosspostOperation] {
        switch tag {
        case .publish: [.publish(a)]
        case .deliver: [.deliver(a, from: b, in: c, by: WebhookID(14))]
        }
    }

    private static func samples(_ tag: ReminderOperation.Tag) -> [ReminderOperation] {
        switch tag {
        case .list: [.list]
        case .set: [.set(a, b)]
        case .fire: [.fire(a)]
        case .dismiss: [.dismiss(a)]
        }
    }

    private static func samples(_ tag: ChannelOperation.Page.Tag) -> [ChannelOperation.Page] {
        switch tag {
        case .newest: [.newest]
        case .before: [.before(a)]
        case .after: [.after(a)]
        case .around: [.around(a)]
        }
    }

    private static func samples(_ tag: ChannelScope.Tag) -> [ChannelScope] {
        switch tag {
        case .none: [.none]
        case .one: [.one(a)]
        case .all: [.all]
        }
    }
}
