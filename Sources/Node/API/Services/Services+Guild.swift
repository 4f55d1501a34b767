import FluxCommands
import FluxCore

extension Services {
    /// Asks a guild for a member's permissions. Throws 403/50001 for a stranger, and 404 for an unknown guild or channel.
    public func access(of user: UserID, in guild: GuildID, channels: ChannelScope = .none) async throws -> MemberAccess
    {
        let command = GuildCommand(caller: Caller(userID: user, isBot: false), operation: .access(channels))
        return try MemberAccess(await owners.perform(command, on: guild))
    }

    /// Sends an event to the members who hold permissions in a channel, or in the guild. A failover may lose or repeat it.
    public func publish(
        _ kind: EventKind, _ body: JSON, in guild: GuildID, toHoldersOf needed: Permissions, channel: ChannelID? = nil
    ) async throws {
        let command = GuildCommand(caller: .nobody, operation: .publish(kind, to: needed, in: channel), body: body)
        _ = try await owners.perform(command, on: guild)
    }
}
