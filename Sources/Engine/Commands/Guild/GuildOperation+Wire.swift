import FluxCluster
import FluxCore

extension GuildOperation: WireCodable {
    // The numbers of the operations between nodes never change their meaning.
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .create: writer.variant(1)
        case .get(let withCounts): writer.variant(2, withCounts)
        case .summary(let withCounts): writer.variant(3, withCounts)
        case .update: writer.variant(4)
        case .delete: writer.variant(5)
        case .leave: writer.variant(6)
        case .listChannels: writer.variant(7)
        case .channel(let id): writer.variant(8, id)
        case .createChannel: writer.variant(9)
        case .reorderChannels: writer.variant(10)
        case .updateChannel(let id): writer.variant(11, id)
        case .deleteChannel(let id): writer.variant(12, id)
        case .setOverwrite(let id, let target): writer.variant(13, id, target)
        case .deleteOverwrite(let id, let target): writer.variant(14, id, target)
        case .member(let id): writer.variant(15, id)
        case .listMembers(let after, let limit): writer.variant(16, after, limit)
        case .searchMembers(let query, let limit): writer.variant(17, query, limit)
        case .updateMember(let id): writer.variant(18, id)
        case .updateOwnMember: writer.variant(19)
        case .addRole(let userID, let roleID): writer.variant(20, userID, roleID)
        case .removeRole(let userID, let roleID): writer.variant(21, userID, roleID)
        case .kick(let id): writer.variant(22, id)
        case .listBans(let before, let after, let limit): writer.variant(23, before, after, limit)
        case .getBan(let id): writer.variant(24, id)
        case .ban(let id): writer.variant(25, id)
        case .unban(let id): writer.variant(26, id)
        case .listRoles: writer.variant(27)
        case .createRole: writer.variant(28)
        case .updateRole(let id): writer.variant(29, id)
        case .reorderRoles: writer.variant(30)
        case .deleteRole(let id): writer.variant(31, id)
        case .createInvite(let id, let code): writer.variant(32, id, code)
        case .invite(let code, let withCounts): writer.variant(33, code, withCounts)
        case .acceptInvite(let code): writer.variant(34, code)
        case .deleteInvite(let code): writer.variant(35, code)
        case .listInvites(let channelID): writer.variant(36, channelID)
        case .addBot(let userID, let permissions): writer.variant(37, userID, permissions.rawValue)
        case .listEmojis: writer.variant(38)
        case .emoji(let id): writer.variant(39, id)
        case .createEmoji(let id, let isAnimated): writer.variant(40, id, isAnimated)
        case .updateEmoji(let id): writer.variant(41, id)
        case .deleteEmoji(let id): writer.variant(42, id)
        case .access(let scope): writer.variant(43, scope)
        case .publish(let kind, let needed, let channelID):
            writer.variant(45, kind.rawValue, needed.rawValue, channelID)
        case .thread(let operation, let id, let target):
            writer.variant(46, operation.rawValue, id, target)
        case .safety(let operation, let rule): writer.variant(47, operation.rawValue, rule)
        case .voice(let operation, let id): writer.variant(48, operation.rawValue, id)
        case .integration(let operation): writer.variant(49, operation)
        case .sticker(let operation): writer.variant(50, operation)
        case .addMember(let id): writer.variant(51, id)
        case .role(let id): writer.variant(52, id)
        case .roleMemberCounts: writer.variant(53)
        case .bulkBan: writer.variant(54)
        case .countPrune: writer.variant(55)
        case .prune: writer.variant(56)
        case .preview: writer.variant(57)
        case .setIncidentActions: writer.variant(58)
        case .listIntegrations: writer.variant(59)
        case .deleteIntegration(let id): writer.variant(60, id)
        case .scheduledEvent(let operation, let id, let exception):
            writer.variant(61, operation.rawValue, id, exception)
        case .newMembers(let operation, let id):
            writer.variant(62, operation.rawValue, id)
        case .setPublished(let id, let isPublished): writer.variant(63, id, isPublished)
        case .sound(let operation, let id): writer.variant(64, operation.rawValue, id)
        case .imports(let operation, let id): writer.variant(65, operation.rawValue, id)
        case .setRetention(let id): writer.variant(66, id)
        case .permissions(let operation, let id, let member):
            writer.variant(75, operation.rawValue, id, member)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 1: self = .create
        case 2: self = .get(withCounts: try reader.bool())
        case 3: self = .summary(withCounts: try reader.bool())
        case 4: self = .update
        case 5: self = .delete
        case 6: self = .leave
        case 7: self = .listChannels
        case 8: self = .channel(try reader.value())
        case 9: self = .createChannel
        case 10: self = .reorderChannels
        case 11: self = .updateChannel(try reader.value())
        case 12: self = .deleteChannel(try reader.value())
        case 13: self = .setOverwrite(try reader.value(), target: try reader.value())
        case 14: self = .deleteOverwrite(try reader.value(), target: try reader.value())
        case 15: self = .member(try reader.value())
        case 16: self = .listMembers(after: try reader.optional(), limit: try reader.signed())
        case 17: self = .searchMembers(query: try reader.string(), limit: try reader.signed())
        case 18: self = .updateMember(try reader.value())
        case 19: self = .updateOwnMember
        case 20: self = .addRole(try reader.value(), try reader.value())
        case 21: self = .removeRole(try reader.value(), try reader.value())
        case 22: self = .kick(try reader.value())
        case 23:
            self = .listBans(
                before: try reader.optional(), after: try reader.optional(), limit: try reader.signed())
        case 24: self = .getBan(try reader.value())
        case 25: self = .ban(try reader.value())
        case 26: self = .unban(try reader.value())
        case 27: self = .listRoles
        case 28: self = .createRole
        case 29: self = .updateRole(try reader.value())
        case 30: self = .reorderRoles
        case 31: self = .deleteRole(try reader.value())
        case 32: self = .createInvite(try reader.value(), code: try reader.string())
        case 33: self = .invite(code: try reader.string(), withCounts: try reader.bool())
        case 34: self = .acceptInvite(code: try reader.string())
        case 35: self = .deleteInvite(code: try reader.string())
        case 36: self = .listInvites(try reader.optional())
        case 37:
            self = .addBot(try reader.value(), permissions: Permissions(rawValue: try reader.unsigned()))
        case 38: self = .listEmojis
        case 39: self = .emoji(try reader.value())
        case 40: self = .createEmoji(try reader.value(), isAnimated: try reader.bool())
        case 41: self = .updateEmoji(try reader.value())
        case 42: self = .deleteEmoji(try reader.value())
        case 43: self = .access(try reader.value())
        case 45:
            self = .publish(
                try reader.numbered(), to: Permissions(rawValue: try reader.unsigned()), in: try reader.optional())
        case 46: self = .thread(try reader.numbered(), try reader.value(), target: try reader.optional())
        case 47: self = .safety(try reader.numbered(), rule: try reader.optional())
        case 48: self = .voice(try reader.numbered(), try reader.value())
        case 49: self = .integration(try reader.value())
        case 50: self = .sticker(try reader.value())
        case 51: self = .addMember(try reader.value())
        case 52: self = .role(try reader.value())
        case 53: self = .roleMemberCounts
        case 54: self = .bulkBan
        case 55: self = .countPrune
        case 56: self = .prune
        case 57: self = .preview
        case 58: self = .setIncidentActions
        case 59: self = .listIntegrations
        case 60: self = .deleteIntegration(try reader.value())
        case 61:
            self = .scheduledEvent(try reader.numbered(), try reader.optional(), exception: try reader.optional())
        case 62: self = .newMembers(try reader.numbered(), request: try reader.optional())
        case 63: self = .setPublished(try reader.value(), try reader.bool())
        case 64: self = .sound(try reader.numbered(), try reader.value())
        case 65: self = .imports(try reader.numbered(), member: try reader.optional())
        case 66: self = .setRetention(try reader.optional())
        case 75:
            self = .permissions(try reader.numbered(), try reader.optional(), member: try reader.optional())
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}
