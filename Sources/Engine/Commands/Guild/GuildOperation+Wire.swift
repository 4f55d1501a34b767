import FluxCluster
import FluxCore

extension GuildOperation: WireCodable {
    enum Tag: UInt8, CaseIterable {
        case create = 1
        case get, summary, update, delete, leave, listChannels, channel, createChannel, reorderChannels, updateChannel
        case deleteChannel, setOverwrite, deleteOverwrite, member, listMembers, searchMembers, updateMember
        case updateOwnMember, addRole, removeRole, kick, listBans, getBan, ban, unban, listRoles, createRole, updateRole
        case reorderRoles, deleteRole, createInvite, invite, acceptInvite, deleteInvite, listInvites, addBot, listEmojis
        case emoji, createEmoji, updateEmoji, deleteEmoji, access
        case publish = 45
        case thread, safety, voice, integration, sticker, addMember, role, roleMemberCounts, bulkBan, countPrune, prune
        case preview, setIncidentActions, listIntegrations, deleteIntegration, scheduledEvent, newMembers, setPublished
        case sound, imports, setRetention
        case permissions = 75
        case deletedItem = 78
        case undo = 80
    }

    public func encode(to writer: inout WireWriter) {
        switch self {
        case .create: writer.variant(Tag.create, since: .oldest)
        case .get(let withCounts): writer.variant(Tag.get, withCounts, since: .oldest)
        case .summary(let withCounts): writer.variant(Tag.summary, withCounts, since: .oldest)
        case .update: writer.variant(Tag.update, since: .oldest)
        case .delete: writer.variant(Tag.delete, since: .oldest)
        case .leave: writer.variant(Tag.leave, since: .oldest)
        case .listChannels: writer.variant(Tag.listChannels, since: .oldest)
        case .channel(let id): writer.variant(Tag.channel, id, since: .oldest)
        case .createChannel: writer.variant(Tag.createChannel, since: .oldest)
        case .reorderChannels: writer.variant(Tag.reorderChannels, since: .oldest)
        case .updateChannel(let id): writer.variant(Tag.updateChannel, id, since: .oldest)
        case .deleteChannel(let id): writer.variant(Tag.deleteChannel, id, since: .oldest)
        case .setOverwrite(let id, let target): writer.variant(Tag.setOverwrite, id, target, since: .oldest)
        case .deleteOverwrite(let id, let target): writer.variant(Tag.deleteOverwrite, id, target, since: .oldest)
        case .member(let id): writer.variant(Tag.member, id, since: .oldest)
        case .listMembers(let after, let limit): writer.variant(Tag.listMembers, after, limit, since: .oldest)
        case .searchMembers(let query, let limit): writer.variant(Tag.searchMembers, query, limit, since: .oldest)
        case .updateMember(let id): writer.variant(Tag.updateMember, id, since: .oldest)
        case .updateOwnMember: writer.variant(Tag.updateOwnMember, since: .oldest)
        case .addRole(let userID, let roleID): writer.variant(Tag.addRole, userID, roleID, since: .oldest)
        case .removeRole(let userID, let roleID): writer.variant(Tag.removeRole, userID, roleID, since: .oldest)
        case .kick(let id): writer.variant(Tag.kick, id, since: .oldest)
        case .listBans(let before, let after, let limit):
            writer.variant(Tag.listBans, before, after, limit, since: .oldest)
        case .getBan(let id): writer.variant(Tag.getBan, id, since: .oldest)
        case .ban(let id): writer.variant(Tag.ban, id, since: .oldest)
        case .unban(let id): writer.variant(Tag.unban, id, since: .oldest)
        case .listRoles: writer.variant(Tag.listRoles, since: .oldest)
        case .createRole: writer.variant(Tag.createRole, since: .oldest)
        case .updateRole(let id): writer.variant(Tag.updateRole, id, since: .oldest)
        case .reorderRoles: writer.variant(Tag.reorderRoles, since: .oldest)
        case .deleteRole(let id): writer.variant(Tag.deleteRole, id, since: .oldest)
        case .createInvite(let id, let code): writer.variant(Tag.createInvite, id, code, since: .oldest)
        case .invite(let code, let withCounts): writer.variant(Tag.invite, code, withCounts, since: .oldest)
        case .acceptInvite(let code): writer.variant(Tag.acceptInvite, code, since: .oldest)
        case .deleteInvite(let code): writer.variant(Tag.deleteInvite, code, since: .oldest)
        case .listInvites(let channelID): writer.variant(Tag.listInvites, channelID, since: .oldest)
        case .addBot(let userID, let permissions):
            writer.variant(Tag.addBot, userID, permissions.rawValue, since: .oldest)
        case .listEmojis: writer.variant(Tag.listEmojis, since: .oldest)
        case .emoji(let id): writer.variant(Tag.emoji, id, since: .oldest)
        case .createEmoji(let id, let isAnimated): writer.variant(Tag.createEmoji, id, isAnimated, since: .oldest)
        case .updateEmoji(let id): writer.variant(Tag.updateEmoji, id, since: .oldest)
        case .deleteEmoji(let id): writer.variant(Tag.deleteEmoji, id, since: .oldest)
        case .access(let scope): writer.variant(Tag.access, scope, since: .oldest)
        case .publish(let kind, let needed, let channelID):
            writer.variant(Tag.publish, kind.rawValue, needed.rawValue, channelID, since: kind.since)
        case .thread(let operation, let id, let target):
            writer.variant(Tag.thread, operation.rawValue, id, target, since: operation.since)
        case .safety(let operation, let rule):
            writer.variant(Tag.safety, operation.rawValue, rule, since: operation.since)
        case .voice(let operation, let id): writer.variant(Tag.voice, operation.rawValue, id, since: operation.since)
        case .integration(let operation): writer.variant(Tag.integration, operation, since: .oldest)
        case .sticker(let operation): writer.variant(Tag.sticker, operation, since: .oldest)
        case .addMember(let id): writer.variant(Tag.addMember, id, since: .oldest)
        case .role(let id): writer.variant(Tag.role, id, since: .oldest)
        case .roleMemberCounts: writer.variant(Tag.roleMemberCounts, since: .oldest)
        case .bulkBan: writer.variant(Tag.bulkBan, since: .oldest)
        case .countPrune: writer.variant(Tag.countPrune, since: .oldest)
        case .prune: writer.variant(Tag.prune, since: .oldest)
        case .preview: writer.variant(Tag.preview, since: .oldest)
        case .setIncidentActions: writer.variant(Tag.setIncidentActions, since: .oldest)
        case .listIntegrations: writer.variant(Tag.listIntegrations, since: .oldest)
        case .deleteIntegration(let id): writer.variant(Tag.deleteIntegration, id, since: .oldest)
        case .scheduledEvent(let operation, let id, let exception):
            writer.variant(Tag.scheduledEvent, operation.rawValue, id, exception, since: operation.since)
        case .newMembers(let operation, let id):
            writer.variant(Tag.newMembers, operation.rawValue, id, since: operation.since)
        case .setPublished(let id, let isPublished): writer.variant(Tag.setPublished, id, isPublished, since: .oldest)
        case .sound(let operation, let id): writer.variant(Tag.sound, operation.rawValue, id, since: operation.since)
        case .imports(let operation, let id):
            writer.variant(Tag.imports, operation.rawValue, id, since: operation.since)
        case .undo(let operation): writer.variant(Tag.undo, operation.rawValue, since: operation.since)
        case .setRetention(let id): writer.variant(Tag.setRetention, id, since: .oldest)
        case .deletedItem(let operation, let id):
            writer.variant(Tag.deletedItem, operation.rawValue, id, since: operation.since)
        case .permissions(let operation, let id, let member):
            writer.variant(Tag.permissions, operation.rawValue, id, member, since: operation.since)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.numbered() as Tag {
        case .create: self = .create
        case .get: self = .get(withCounts: try reader.bool())
        case .summary: self = .summary(withCounts: try reader.bool())
        case .update: self = .update
        case .delete: self = .delete
        case .leave: self = .leave
        case .listChannels: self = .listChannels
        case .channel: self = .channel(try reader.value())
        case .createChannel: self = .createChannel
        case .reorderChannels: self = .reorderChannels
        case .updateChannel: self = .updateChannel(try reader.value())
        case .deleteChannel: self = .deleteChannel(try reader.value())
        case .setOverwrite: self = .setOverwrite(try reader.value(), target: try reader.value())
        case .deleteOverwrite: self = .deleteOverwrite(try reader.value(), target: try reader.value())
        case .member: self = .member(try reader.value())
        case .listMembers: self = .listMembers(after: try reader.optional(), limit: try reader.signed())
        case .searchMembers: self = .searchMembers(query: try reader.string(), limit: try reader.signed())
        case .updateMember: self = .updateMember(try reader.value())
        case .updateOwnMember: self = .updateOwnMember
        case .addRole: self = .addRole(try reader.value(), try reader.value())
        case .removeRole: self = .removeRole(try reader.value(), try reader.value())
        case .kick: self = .kick(try reader.value())
        case .listBans:
            self = .listBans(
                before: try reader.optional(), after: try reader.optional(), limit: try reader.signed())
        case .getBan: self = .getBan(try reader.value())
        case .ban: self = .ban(try reader.value())
        case .unban: self = .unban(try reader.value())
        case .listRoles: self = .listRoles
        case .createRole: self = .createRole
        case .updateRole: self = .updateRole(try reader.value())
        case .reorderRoles: self = .reorderRoles
        case .deleteRole: self = .deleteRole(try reader.value())
        case .createInvite: self = .createInvite(try reader.value(), code: try reader.string())
        case .invite: self = .invite(code: try reader.string(), withCounts: try reader.bool())
        case .acceptInvite: self = .acceptInvite(code: try reader.string())
        case .deleteInvite: self = .deleteInvite(code: try reader.string())
        case .listInvites: self = .listInvites(try reader.optional())
        case .addBot:
            self = .addBot(try reader.value(), permissions: Permissions(rawValue: try reader.unsigned()))
        case .listEmojis: self = .listEmojis
        case .emoji: self = .emoji(try reader.value())
        case .createEmoji: self = .createEmoji(try reader.value(), isAnimated: try reader.bool())
        case .updateEmoji: self = .updateEmoji(try reader.value())
        case .deleteEmoji: self = .deleteEmoji(try reader.value())
        case .access: self = .access(try reader.value())
        case .publish:
            self = .publish(
                try reader.numbered(), to: Permissions(rawValue: try reader.unsigned()), in: try reader.optional())
        case .thread: self = .thread(try reader.numbered(), try reader.value(), target: try reader.optional())
        case .safety: self = .safety(try reader.numbered(), rule: try reader.optional())
        case .voice: self = .voice(try reader.numbered(), try reader.value())
        case .integration: self = .integration(try reader.value())
        case .sticker: self = .sticker(try reader.value())
        case .addMember: self = .addMember(try reader.value())
        case .role: self = .role(try reader.value())
        case .roleMemberCounts: self = .roleMemberCounts
        case .bulkBan: self = .bulkBan
        case .countPrune: self = .countPrune
        case .prune: self = .prune
        case .preview: self = .preview
        case .setIncidentActions: self = .setIncidentActions
        case .listIntegrations: self = .listIntegrations
        case .deleteIntegration: self = .deleteIntegration(try reader.value())
        case .scheduledEvent:
            self = .scheduledEvent(try reader.numbered(), try reader.optional(), exception: try reader.optional())
        case .newMembers: self = .newMembers(try reader.numbered(), request: try reader.optional())
        case .setPublished: self = .setPublished(try reader.value(), try reader.bool())
        case .sound: self = .sound(try reader.numbered(), try reader.value())
        case .imports: self = .imports(try reader.numbered(), member: try reader.optional())
        case .undo: self = .undo(try reader.numbered())
        case .setRetention: self = .setRetention(try reader.optional())
        case .deletedItem: self = .deletedItem(try reader.numbered(), try reader.optional())
        case .permissions:
            self = .permissions(try reader.numbered(), try reader.optional(), member: try reader.optional())
        }
    }
}
