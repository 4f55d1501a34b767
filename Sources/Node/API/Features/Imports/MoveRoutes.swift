import FluxCore
import FluxStore

/// Starts and follows moves by bot token. A node's job runs them.
struct MoveRoutes: Sendable {
    let imports: ImportServices

    private var moves: Moves { Moves(imports.database) }

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/moves/preview", "Preview a move", access: .person, limit: .guildChange,
            body: ["token": .string(1, 1_024), "guild_id?": .id], response: .movePreview,
            notes: """
                It is for the server's administrators. `guild` is filled if it was named, or is the bot's only one.
                """
        ) { request in
            let (preview, _, _) = try await preview(request)
            var found = JSON.null
            if let guild = preview.guild {
                let counts = JSONObject(preview.counts.map { .init(key: $0, value: JSON($1)) })
                let exists = try await GuildLoading(imports.database).find(guild.id) != nil
                found = [
                    "id": JSON(guild.id), "name": .string(guild.name), "exists": .bool(exists),
                    "counts": .object(counts),
                ]
            }
            return .json([
                "bot": ["id": JSON(preview.botID), "username": .string(preview.botName)],
                "invite_url": .string(preview.inviteURL),
                "guilds": .array(preview.guilds.map { ["id": JSON($0.id), "name": .string($0.name)] }), "guild": found,
                "problems": .array(preview.problems.map(JSON.string)),
            ])
        }
        Route(
            .post, "/moves", "Start a move", access: .person, limit: .guildChange,
            body: ["token": .string(1, 1_024), "guild_id": .id, "reactions?": .bool], responses: [201: .move],
            errors: [910_044],
            notes: "It is for the server's administrators. If the guild is here already, they must also own it."
        ) { try await start($0) }
        Route(
            .get, "/moves", "List the own moves", access: .person, response: .list(.move),
            notes: """
                Poll it for progress, because no event reports that. It leaves out guilds that now have another owner.
                """
        ) { request in
            .json(.array(try await moves.list(of: request.caller.userID).map(\.json)))
        }
        Route(
            .post, "/moves/{guild}/check", "Check a move again", access: .person, limit: .guildChange,
            responses: [202: .move], errors: [910_044],
            notes: "It needs no token, and also works for a move that was dismissed or made by `flux import`."
        ) { try await check($0) }
        Route(.delete, "/moves/{guild}", "Cancel or dismiss a move", access: .person) { request in
            guard try await moves.cancel(request.id("guild"), of: request.caller.userID) else {
                throw APIError.notFound
            }
            return .noContent
        }
    }

    private func preview(_ request: APIRequest) async throws -> (DiscordPreview, token: String, readsReactors: Bool) {
        try await imports.requireServerAdministrator(request)
        var reader = BodyReader(
            try await request.rechecking { try await imports.requireServerAdministrator(request) }.json())
        _ = reader.require("token", BodyField<Int>.absent)
        let (token, guild) = (ImportServices.token(in: &reader) ?? "", reader.snowflake("guild_id").value)
        let readsReactors = reader.bool("reactions").value == true
        try reader.finish()
        let preview = try await DiscordError.refusing(field: "token") {
            try await DiscordPreview(imports.client("Bot \(token)"), guild: guild)
        }
        return (preview, token, readsReactors)
    }

    private func start(_ request: APIRequest) async throws -> APIResponse {
        let (preview, token, readsReactors) = try await preview(request)
        guard let guild = preview.guild else {
            throw APIError.form(
                ["guild_id"], code: "GUILD_INVALID", message: "The bot is not in this guild. Invite it first.")
        }
        var earlier: [JSON] = []
        if try await GuildLoading(imports.database).find(guild.id) != nil {
            try await imports.requireOwner(of: guild.id, request)
            try await renewBridge(of: guild.id, token: token)
            earlier = try await moves.find(guild.id)?.progress.elements("problems") ?? []
        }
        guard
            try await moves.start(
                guild.id, named: guild.name, by: request.caller.userID, token: token, readsReactors: readsReactors,
                channels: nil, keeping: earlier.filter { $0["final"] == true }),
            let move = try await moves.find(guild.id)
        else { throw APIError.moveIsRunning }
        return .json(move.json, status: 201)
    }

    /// The result names private channels, so it is for the guild's owner.
    private func check(_ request: APIRequest) async throws -> APIResponse {
        try await imports.requireServerAdministrator(request)
        let (id, user) = (try request.id("guild"), try request.caller.userID)
        guard let guild = try await GuildLoading(imports.database).find(id), guild.ownerID == user else {
            throw APIError.unknownGuild
        }
        let isStarted = try await moves.startCheck(of: id, named: guild.name, by: user)
        guard isStarted, let move = try await moves.find(id) else { throw APIError.nothingToCheck }
        return .json(move.json, status: 202)
    }

    /// Discord shows a token once, so people reset it for a later move. That ends the bridge's token.
    private func renewBridge(of guild: GuildID, token: String) async throws {
        let bridges = Bridges(of: guild, in: imports.database)
        guard let bridge = try await bridges.load(), bridge.token != token else { return }
        do { _ = try await imports.client("Bot \(bridge.token)").get("/users/@me") } catch DiscordError.wrongToken {
            try await bridges.put(token: token, channels: bridge.channels.map { ($0.id, $0.start, $0.localSeq) })
        } catch is DiscordError {}
    }
}

extension APIError {
    static let moveIsRunning = APIError(status: 409, code: 910_044, message: "Somebody else is moving this guild.")
    fileprivate static let nothingToCheck = APIError(
        status: 409, code: 910_044, message: "This guild has no finished move by token. Move it, and it is checked.")
}

extension Moves.Move {
    fileprivate var json: JSON {
        let start: JSON = [
            "step": "structure", "messages": 0, "share": 0, "seconds_left": nil, "problems": [], "error": nil,
            "check": nil,
        ]
        return start.overlaid(with: progress).overlaid(with: [
            "guild_id": JSON(guild), "name": .string(name), "state": .string(state.rawValue),
            "checking": .bool(isChecking),
        ])
    }
}
