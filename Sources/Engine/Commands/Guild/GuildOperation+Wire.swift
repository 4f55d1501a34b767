import FluxCluster
import FluxCore

extension GuildOperation: WireCodable {
    /// The numbers of the operations between nodes; they never change their meaning.
    private enum Number: UInt8 {
        case create = 1
        case get = 2
        case summary = 3
        case update = 4
        case delete = 5
        case leave = 6
        case listChannels = 7
        case channel = 8
        case createChannel = 9
        case reorderChannels = 10
        case updateChannel = 11
        case deleteChannel = 12
        case setOverwrite = 13
        case deleteOverwrite = 14
        case member = 15
        case listMembers = 16
        case searchMembers = 17
        case updateMember = 18
        case updateOwnMember = 19
        case addRole = 20
        case removeRole = 21
        case kick = 22
        case listBans = 23
        case getBan = 24
        case ban = 25
        case unban = 26
        case listRoles = 27
        case createRole = 28
        case updateRole = 29
        case reorderRoles = 30
        case deleteRole = 31
        case createInvite = 32
        case invite = 33
        case acceptInvite = 34
        case deleteInvite = 35
        case listInvites = 36
        case addBot = 37
        // Since version 2.
        case listEmojis = 38
        case emoji = 39
        case createEmoji = 40
        case updateEmoji = 41
        case deleteEmoji = 42
        // Since version 3.
        case access = 43
        case record = 44
        case publish = 45
        case thread = 46
        case safety = 47
        case voice = 48
        // Since version 5.
        case integration = 49
        // Since version 6.
        case sticker = 50
        // Since version 7.
        case addMember = 51
        case role = 52
        case roleMemberCounts = 53
        case bulkBan = 54
        case countPrune = 55
        case prune = 56
        case preview = 57
        case setIncidentActions = 58
        case listIntegrations = 59
        case deleteIntegration = 60
        // Since version 8.
        case scheduledEvent = 61
        case newMembers = 62
        case setPublished = 63
        // Since version 9.
        case sound = 64
        case imports = 65
        case setRetention = 66
        // Since version 11.
        case permissions = 75
    }

    public func encode(to writer: inout WireWriter) {
        writer.byte(number.rawValue)
        if number.rawValue >= Number.listEmojis.rawValue { writer.require(.v2) }
        if number.rawValue >= Number.access.rawValue { writer.require(.v3) }
        if number.rawValue >= Number.role.rawValue { writer.require(.v7) }
        switch self {
        case .create, .update, .delete, .leave, .listChannels, .createChannel, .reorderChannels, .updateOwnMember,
            .listRoles, .createRole, .reorderRoles, .listEmojis, .record, .roleMemberCounts, .bulkBan, .countPrune,
            .prune, .preview, .setIncidentActions, .listIntegrations:
            break
        case .get(let withCounts), .summary(let withCounts):
            writer.bool(withCounts)
        case .channel(let id), .updateChannel(let id), .deleteChannel(let id), .member(let id), .updateMember(let id),
            .kick(let id), .getBan(let id), .ban(let id), .unban(let id), .updateRole(let id), .deleteRole(let id),
            .emoji(let id), .updateEmoji(let id), .deleteEmoji(let id), .role(let id), .deleteIntegration(let id):
            id.encode(to: &writer)
        case .createEmoji(let id, let isAnimated):
            id.encode(to: &writer)
            writer.bool(isAnimated)
        case .setRetention(let id):
            writer.require(.retention)
            writer.optional(id)
        case .setPublished(let id, let isPublished):
            writer.require(.v8)
            writer.value(id)
            writer.bool(isPublished)
        case .setOverwrite(let id, let target), .deleteOverwrite(let id, let target):
            id.encode(to: &writer)
            target.encode(to: &writer)
        case .addRole(let userID, let roleID), .removeRole(let userID, let roleID):
            userID.encode(to: &writer)
            roleID.encode(to: &writer)
        case .listMembers(let after, let limit):
            writer.optional(after)
            writer.signed(limit)
        case .searchMembers(let query, let limit):
            writer.string(query)
            writer.signed(limit)
        case .listBans(let before, let after, let limit):
            writer.optional(before)
            writer.optional(after)
            writer.signed(limit)
        case .createInvite(let id, let code):
            id.encode(to: &writer)
            writer.string(code)
        case .invite(let code, let withCounts):
            writer.string(code)
            writer.bool(withCounts)
        case .acceptInvite(let code), .deleteInvite(let code):
            writer.string(code)
        case .listInvites(let channelID):
            writer.optional(channelID)
        case .addBot(let userID, let permissions):
            userID.encode(to: &writer)
            writer.unsigned(permissions.rawValue)
        case .thread(let operation, let id, let target):
            writer.require(operation.since)
            writer.byte(operation.rawValue)
            writer.value(id)
            writer.optional(target)
        case .safety(let operation, let rule):
            writer.byte(operation.rawValue)
            writer.optional(rule)
        case .voice(let operation, let id):
            writer.require(operation.since)
            writer.byte(operation.rawValue)
            writer.value(id)
        case .scheduledEvent(let operation, let id, let exception):
            writer.require(ScheduledEventOperation.since)
            writer.byte(operation.rawValue)
            writer.optional(id)
            writer.optional(exception)
        case .integration(let operation):
            writer.value(operation)
        case .sticker(let operation):
            writer.value(operation)
        case .imports(let operation, let id):
            writer.require(ImportOperation.since)
            writer.byte(operation.rawValue)
            writer.optional(id)
        case .permissions(let operation, let id, let member):
            writer.require(PermissionOperation.since)
            writer.byte(operation.rawValue)
            writer.optional(id)
            writer.optional(member)
        case .sound(let operation, let id):
            writer.require(SoundOperation.since)
            writer.byte(operation.rawValue)
            writer.value(id)
        case .newMembers(let operation, let id):
            writer.require(NewMemberOperation.since)
            writer.byte(operation.rawValue)
            writer.optional(id)
        case .addMember(let id):
            writer.require(.v7)
            writer.value(id)
        case .access(let scope):
            writer.value(scope)
        case .publish(let kind, let needed, let channelID):
            writer.byte(kind.rawValue)
            writer.unsigned(needed.rawValue)
            writer.optional(channelID)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        let number: Number = try Self.numbered(&reader)
        switch number {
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
        case .setRetention: self = .setRetention(try reader.optional())
        case .setPublished: self = .setPublished(try reader.value(), try reader.bool())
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
        case .record: self = .record
        case .thread: self = .thread(try Self.numbered(&reader), try reader.value(), target: try reader.optional())
        case .safety: self = .safety(try Self.numbered(&reader), rule: try reader.optional())
        case .voice: self = .voice(try Self.numbered(&reader), try reader.value())
        case .scheduledEvent:
            self = .scheduledEvent(try Self.numbered(&reader), try reader.optional(), exception: try reader.optional())
        case .integration: self = .integration(try reader.value())
        case .sticker: self = .sticker(try reader.value())
        case .sound: self = .sound(try Self.numbered(&reader), try reader.value())
        case .newMembers: self = .newMembers(try Self.numbered(&reader), request: try reader.optional())
        case .imports: self = .imports(try Self.numbered(&reader), member: try reader.optional())
        case .addMember: self = .addMember(try reader.value())
        case .permissions:
            self = .permissions(try Self.numbered(&reader), try reader.optional(), member: try reader.optional())
        case .role: self = .role(try reader.value())
        case .roleMemberCounts: self = .roleMemberCounts
        case .bulkBan: self = .bulkBan
        case .countPrune: self = .countPrune
        case .prune: self = .prune
        case .preview: self = .preview
        case .setIncidentActions: self = .setIncidentActions
        case .listIntegrations: self = .listIntegrations
        case .deleteIntegration: self = .deleteIntegration(try reader.value())
        case .publish:
            self = .publish(
                try Self.numbered(&reader), to: Permissions(rawValue: try reader.unsigned()), in: try reader.optional())
        }
    }

    private static func numbered<Case: RawRepresentable<UInt8>>(_ reader: inout WireReader) throws(WireError) -> Case {
        let raw = try reader.byte()
        guard let known = Case(rawValue: raw) else { throw .unknownCase(UInt64(raw)) }
        return known
    }

    private var number: Number {
        switch self {
        case .create: .create
        case .get: .get
        case .summary: .summary
        case .update: .update
        case .delete: .delete
        case .leave: .leave
        case .listChannels: .listChannels
        case .channel: .channel
        case .createChannel: .createChannel
        case .reorderChannels: .reorderChannels
        case .updateChannel: .updateChannel
        case .deleteChannel: .deleteChannel
        case .setOverwrite: .setOverwrite
        case .deleteOverwrite: .deleteOverwrite
        case .setRetention: .setRetention
        case .setPublished: .setPublished
        case .member: .member
        case .listMembers: .listMembers
        case .searchMembers: .searchMembers
        case .updateMember: .updateMember
        case .updateOwnMember: .updateOwnMember
        case .addRole: .addRole
        case .removeRole: .removeRole
        case .kick: .kick
        case .listBans: .listBans
        case .getBan: .getBan
        case .ban: .ban
        case .unban: .unban
        case .listRoles: .listRoles
        case .createRole: .createRole
        case .updateRole: .updateRole
        case .reorderRoles: .reorderRoles
        case .deleteRole: .deleteRole
        case .createInvite: .createInvite
        case .invite: .invite
        case .acceptInvite: .acceptInvite
        case .deleteInvite: .deleteInvite
        case .listInvites: .listInvites
        case .addBot: .addBot
        case .addMember: .addMember
        case .listEmojis: .listEmojis
        case .emoji: .emoji
        case .createEmoji: .createEmoji
        case .updateEmoji: .updateEmoji
        case .deleteEmoji: .deleteEmoji
        case .access: .access
        case .record: .record
        case .publish: .publish
        case .thread: .thread
        case .safety: .safety
        case .voice: .voice
        case .scheduledEvent: .scheduledEvent
        case .integration: .integration
        case .sticker: .sticker
        case .sound: .sound
        case .newMembers: .newMembers
        case .imports: .imports
        case .permissions: .permissions
        case .role: .role
        case .roleMemberCounts: .roleMemberCounts
        case .bulkBan: .bulkBan
        case .countPrune: .countPrune
        case .prune: .prune
        case .preview: .preview
        case .setIncidentActions: .setIncidentActions
        case .listIntegrations: .listIntegrations
        case .deleteIntegration: .deleteIntegration
        }
    }
}
