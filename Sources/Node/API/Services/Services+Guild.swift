import FluxCommands
import FluxCore

/// A member and their permissions, as the guild's owner knew them when it answered.
public struct MemberAccess: Sendable {
    /// The member object, with its user.
    public let member: JSON
    public let isOwner: Bool
    /// Whether a time-out, the verification level or a lockdown keeps the member from writing.
    public let isSilenced: Bool
    /// The guild's preferred locale.
    public let locale: String
    /// In the guild as a whole.
    public let permissions: Permissions
    /// In the channels of the scope that the member may view. In a thread, `sendMessages` follows SEND_MESSAGES_IN_THREADS.
    public private(set) var channels: [ChannelID: Permissions] = [:]
    /// The channel object of the scope `one`, even if the member may not view it.
    public let channel: JSON?

    fileprivate init(_ json: JSON) {
        member = json["member"] ?? .null
        isOwner = json["owner"]?.boolValue ?? false
        isSilenced = json["silenced"]?.boolValue ?? false
        locale = json["locale"]?.stringValue ?? ""
        permissions = json["permissions"].flatMap { Permissions(json: $0) } ?? []
        channel = json["channel"]
        for entry in json["channels"]?.objectValue?.members ?? [] {
            if let id = Snowflake(entry.key) { channels[id] = Permissions(json: entry.value) }
        }
    }

    /// Without `@everyone`.
    public var roles: [RoleID] { member["roles"]?.arrayValue?.compactMap(\.snowflakeValue) ?? [] }

    /// Throws 403/50013 unless the member holds these permissions in the guild as a whole.
    public func require(_ needed: Permissions) throws(APIError) {
        guard permissions.isSuperset(of: needed) else { throw .missingPermissions }
    }

    /// Throws 403/50001 unless the member may view the channel, and 403/50013 unless they hold these permissions there.
    public func require(_ needed: Permissions, in channel: ChannelID) throws(APIError) {
        guard let held = channels[channel] else { throw .missingAccess }
        guard held.isSuperset(of: needed) else { throw .missingPermissions }
    }
}

extension Services {
    /// Asks a guild for a member's permissions. Throws 403/50001 for a stranger, and 404 for an unknown guild or channel.
    public func access(of user: UserID, in guild: GuildID, channels: ChannelScope = .none) async throws -> MemberAccess
    {
        let command = GuildCommand(caller: Caller(userID: user, isBot: false), operation: .access(channels))
        return MemberAccess(try JSON.parse(await owners.perform(command, on: guild).body))
    }

    /// Sends an event to the members who hold permissions in a channel, or in the guild. A failover may lose or repeat it.
    public func publish(
        _ kind: EventKind, _ body: JSON, in guild: GuildID, toHoldersOf needed: Permissions, channel: ChannelID? = nil
    ) async throws {
        let command = GuildCommand(caller: .nobody, operation: .publish(kind, to: needed, in: channel), body: body)
        _ = try await owners.perform(command, on: guild)
    }
}
