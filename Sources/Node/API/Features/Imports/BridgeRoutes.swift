import FluxCommands
import FluxCore
import FluxStore
import Metrics

/// Starts, changes and ends a guild's bridge to Discord. A node's job runs it.
struct BridgeRoutes: Sendable {
    private static let channelLimit = 50

    let imports: ImportServices

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/bridge", "Get the bridge", access: .person, response: .bridge, needs: .administrator
        ) {
            try await show(imports.guild(of: $0, needing: .administrator))
        }
        Route(
            .put, "/guilds/{guild}/bridge", "Start or change the bridge", access: .person, limit: .guildChange,
            body: ["token?": .string(1, 1_024), "channel_ids": .list(.id, 1, Self.channelLimit)], response: .bridge,
            notes: """
                It is for the guild's owner, who must be an administrator of the server. A running bridge needs no
                `token`. It sends GUILD_UPDATE.
                """
        ) { try await put($0) }
        Route(
            .delete, "/guilds/{guild}/bridge", "End the bridge", access: .person, limit: .guildChange,
            needs: .administrator, notes: "It sends GUILD_UPDATE."
        ) { request in
            let guild = try await imports.guild(of: request, needing: .administrator)
            let bridges = Bridges(of: guild, in: imports.database)
            guard let bridge = try await bridges.load() else { return .noContent }
            try await bridges.delete()
            await tellMembers(of: guild, request)
            await cleanUp(bridge.channels.compactMap(\.webhook?.id) + [guild])
            return .noContent
        }
    }

    private func show(_ guild: GuildID) async throws -> APIResponse {
        let bridge = try await Bridges(of: guild, in: imports.database).load()
        let available = try await ImportedGuild.bridgeableChannels(of: guild, in: imports.database)
        return .json([
            "enabled": .bool(bridge != nil), "error": bridge?.error.map(JSON.string) ?? .null,
            "channels": .array((bridge?.channels ?? []).map(Self.status)),
            "available_channel_ids": .array(available.map { JSON($0) }),
        ])
    }

    private static func status(of channel: Bridges.BridgedChannel) -> JSON {
        let status = channel.status
        return [
            "id": JSON(channel.id), "error": (status.error ?? status.skipped?.text).map(JSON.string) ?? .null,
            "interrupted": .bool(status.error != nil), "lag_seconds": JSON(lag(since: status.waitingSince)),
            "skipped_at": status.skipped.map { JSON.string($0.time.iso8601) } ?? .null,
        ]
    }

    fileprivate static func lag(since time: Timestamp?) -> Int {
        time.map { Int(max(0, Timestamp.now().seconds - $0.seconds)) } ?? 0
    }

    private func requireRight(_ request: APIRequest) async throws {
        try await imports.requireOwner(of: imports.guild(of: request, needing: .administrator), request)
        try await imports.requireServerAdministrator(request)
    }

    private func put(_ request: APIRequest) async throws -> APIResponse {
        try await requireRight(request)
        var reader = BodyReader(try await request.rechecking { try await requireRight(request) }.json())
        let guild = try request.id("guild")
        let bridges = Bridges(of: guild, in: imports.database)
        let old = try await bridges.load()
        if old == nil { _ = reader.require("token", BodyField<Int>.absent) }
        let token = ImportServices.token(in: &reader) ?? old?.token ?? ""
        let ids = reader.require("channel_ids", reader.snowflakes("channel_ids", count: 1...Self.channelLimit)) ?? []
        if !Set(ids).isSubset(of: try await ImportedGuild.bridgeableChannels(of: guild, in: imports.database)) {
            reader.refuse(
                "channel_ids", code: "CHANNEL_INVALID",
                message: "Only imported text and announcement channels can be bridged.")
        }
        try reader.finish()
        let preview = try await DiscordError.refusing(field: "token") {
            try await DiscordPreview(imports.client("Bot \(token)"), guild: guild)
        }
        let (source, heads) = try Self.check(preview, channels: ids)
        let local = try await Channels(imports.database).batch(ids)
        try await bridges.put(token: token, channels: zip(ids, heads).map { ($0, $1, local[$0]?.lastSeq ?? 0) })
        if Set(ids).isSubset(of: old?.channels.map(\.id) ?? []) == false {
            // What was said between the last import and now comes as history, so that nobody is notified of it.
            _ = try await Moves(imports.database).start(
                guild, named: source.name, by: request.caller.userID, token: token, readsReactors: false, channels: ids)
        }
        await tellMembers(of: guild, request)
        await cleanUp(old?.channels.filter { !ids.contains($0.id) }.compactMap(\.webhook?.id) ?? [])
        return try await show(guild)
    }

    /// Clients then ask which channels are bridged, so that people know where their words go.
    private func tellMembers(of guild: GuildID, _ request: APIRequest) async {
        await imports.services.logger.attempt("tell a guild's members of its bridge") {
            let reply = try await imports.services.guildReply(.get(withCounts: false), on: guild, request)
            try await imports.services.publish(.guildUpdate, JSON.parse(reply.body), in: guild, toHoldersOf: [])
        }
    }

    /// Returns the guild and each channel's newest message on Discord. Throws what the bot lacks.
    private static func check(_ preview: DiscordPreview, channels ids: [ChannelID]) throws(APIError)
        -> (DiscordPreview.Found, [MessageID])
    {
        guard let guild = preview.guild else {
            throw .form(
                ["token"], code: "TOKEN_INVALID", message: "This bot is not in the guild on Discord. Invite it first.")
        }
        guard preview.readsContent else {
            throw .form(["token"], code: "TOKEN_INVALID", message: DiscordPreview.contentRemedy)
        }
        let heads = try ids.map { id throws(APIError) in
            guard let channel = guild.channels.first(where: { $0["id"]?.snowflakeValue == id }), guild.canRead(channel),
                guild.permissions(in: channel).isSuperset(of: [.manageWebhooks, .manageMessages])
            else {
                throw .form(
                    ["channel_ids"], code: "CHANNEL_INVALID",
                    message:
                        "Channel \(id) is gone on Discord, or the bot may not manage it. Give its role the Administrator permission."
                )
            }
            return channel["last_message_id"]?.snowflakeValue ?? MessageID(0)
        }
        return (guild, heads)
    }

    /// Removes webhooks and a guild's command from Discord before the response, as far as that answers. A job does the rest.
    private func cleanUp(_ ids: [Snowflake]) async {
        await imports.services.logger.attempt("remove a bridge's webhooks and command from Discord") {
            for id in ids { try await imports.removeRemains(id) }
        }
    }
}

extension ImportServices {
    /// Every node reads the lag from Postgres, so it also grows while no node runs a bridge.
    package var bridgeLagJob: Job {
        Job("bridges.lag", every: .seconds(5)) {
            let since = try await Bridges.waitingSince(in: database)
            Gauge(label: "flux_bridge_lag_seconds").record(BridgeRoutes.lag(since: since))
        }.onChange(in: database) { try await Bridges.waitingSince(in: database) }
    }
}
