import FluxCore
import FluxStore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// The actions of people and bots in channels, and their setup.
extension TestNode {
    /// An operation on a channel; gives the answer's body.
    @discardableResult
    func act(
        _ operation: ChannelOperation, _ body: JSON = .null, in channel: ChannelID, as caller: Caller
    ) async throws -> JSON {
        let reply = try await realtime.perform(
            ChannelCommand(
                caller: caller, idempotencyKey: .random(in: 1 ... .max), operation: operation, body: body),
            on: channel)
        return reply.body.isEmpty ? .null : try JSON.parse(reply.body)
    }

    /// Sends a body as it is.
    @discardableResult
    func send(_ body: JSON, _ files: [FluxCore.Attachment] = [], in channel: ChannelID, as caller: Caller) async throws
        -> JSON
    {
        try await act(.send(attachments: files), body, in: channel, as: caller)
    }

    /// Returns the error that a body is refused with; nil if it is taken.
    func refusal(of body: JSON, in channel: ChannelID, as caller: Caller) async -> APIError? {
        do {
            try await send(body, in: channel, as: caller)
            return nil
        } catch { return error as? APIError }
    }

    /// An operation on a guild; gives the answer's body.
    @discardableResult
    func act(
        _ operation: GuildOperation, _ body: JSON = .null, in guild: GuildID, as caller: Caller
    ) async throws -> JSON {
        let reply = try await realtime.perform(
            GuildCommand(caller: caller, operation: operation, body: body), on: guild)
        return reply.body.isEmpty ? .null : try JSON.parse(reply.body)
    }

    /// Another text channel.
    func room(in guild: GuildID, by owner: Caller, slowmode: Int = 0) async throws -> ChannelID {
        let channel = try await act(
            .createChannel, ["name": "room", "rate_limit_per_user": JSON(slowmode)], in: guild, as: owner)
        return try #require(channel["id"]?.snowflakeValue)
    }

    /// Takes permissions from everyone in a channel.
    func deny(
        _ permissions: Permissions, in channel: ChannelID, of guild: GuildID, by owner: Caller
    ) async throws {
        try await act(
            .setOverwrite(channel, target: guild), ["type": 0, "allow": "0", "deny": .string(permissions.description)],
            in: guild, as: owner)
    }

    /// Somebody in the guild.
    func member(
        _ name: String, of guild: (id: GuildID, channel: ChannelID), by owner: Caller, isBot: Bool = false
    ) async throws -> Caller {
        let person = try await person(name)
        try await join(person, guild, by: owner)
        return Caller(userID: person.userID, isBot: isBot)
    }

    /// Unread mentions by channel, as READY gives them.
    func badges(of caller: Caller) async throws -> [ChannelID: Int] {
        let client = try await connect(caller)
        defer { Task { await client.drop(closeCode: 1000) } }
        var badges: [ChannelID: Int] = [:]
        for entry in client.ready["read_state"]?["entries"]?.arrayValue ?? [] {
            guard let id = entry["id"]?.snowflakeValue, let count = entry["mention_count"]?.intValue else { continue }
            if count > 0 { badges[id] = count }
        }
        return badges
    }
}

extension JSON {
    /// The id of an object that was answered.
    var id: Snowflake { self["id"]?.snowflakeValue ?? Snowflake(0) }
}
