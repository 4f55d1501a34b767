import FluxCommands
import FluxCore
import FluxStore

/// The state of an imported guild, and how its people prove who they were on Discord.
struct ProofRoutes: Sendable {
    private static let unknownProof = APIError(
        status: 404, code: 910_043, message: "This link is unknown, used or expired.")

    let imports: ImportServices

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/import", "Get the state of an import", access: .person, response: .importState,
            notes: """
                `closed_channel_ids` and `blank_role_ids` list the channels and roles whose permissions were not in the
                export. They are empty without ADMINISTRATOR.
                """
        ) {
            try await state($0)
        }
        Route(
            .patch, "/guilds/{guild}/import", "Change the state of an import", access: .person, limit: .guildChange,
            body: ["reviewed?": .bool, "client_id?": .nullable(.id)], response: .importState, needs: .administrator,
            notes: """
                `reviewed` empties the two lists of the state, and `client_id` sets the Discord application for proofs.
                """
        ) { try await change($0) }
        Route(
            .get, "/guilds/{guild}/proof", "Get a guild's sign-in by Discord", access: .anyone,
            response: ["guild": .movedGuild, "sign_in_url": .text],
            notes: "The client adds `state` to the URL. A guild without a Discord application gets 404."
        ) { request in
            let guild = try request.id("guild")
            return .json([
                "guild": try await face(of: guild), "sign_in_url": .string(signInURL(try await clientID(of: guild))),
            ])
        }
        Route(
            .post, "/guilds/{guild}/proof", "Prove a Discord account", access: .anyone, limit: .login,
            body: ["access_token": .string(1, 256)], response: ["code": .text], errors: [910_042],
            notes: "It takes the token of Discord's implicit grant, and refuses that of another application."
        ) { try await prove($0) }
        Route(
            .get, "/proofs/{code}", "Get a proof", access: .anyone, segments: ["code": .text],
            response: ["guild": .movedGuild, "author": .importedAuthor], errors: [910_043]
        ) { request in
            let (guild, id) = try await proof(request)
            guard let author = try await ImportedAuthors(of: guild, in: imports.database).find(id) else {
                throw Self.unknownProof
            }
            return .json(["guild": try await face(of: guild), "author": author.json])
        }
        Route(
            .post, "/proofs/{code}", "Use a proof", access: .person, limit: .guildChange, segments: ["code": .text],
            response: ["guild_id": .id], errors: [40007, 910_040, 910_042, 910_043, 910_045, 910_046],
            notes: "The caller joins the guild and claims the author. A banned caller uses up the claim."
        ) { request in
            let (guild, author) = try await proof(request)
            guard try await imports.confirm(author, by: request.caller.userID, in: guild, isProven: true, request)
            else {
                throw APIError(
                    status: 403, code: 910_042, message: "This Discord account is banned, or has been claimed already.")
            }
            return .json(["guild_id": JSON(guild)])
        }
    }

    private var redirect: String { imports.publicOrigin + "/move" }

    private func signInURL(_ client: ApplicationID) -> String {
        imports.discord.signInURL(of: client, returningTo: redirect)
    }

    private func state(_ request: APIRequest) async throws -> APIResponse {
        let (guild, caller) = (try request.id("guild"), try request.caller.userID)
        let access = try await imports.services.access(of: caller, in: guild, channels: .all)
        guard let state = try await ImportedGuild.find(guild, for: caller, in: imports.database) else {
            throw APIError.notFound
        }
        func list(_ ids: [Snowflake]) -> JSON { .array(ids.map { JSON($0) }) }
        let isAdministrator = access.permissions.contains(.administrator)
        return .json([
            "closed_channel_ids": list(isAdministrator ? state.closedChannels : []),
            "blank_role_ids": list(isAdministrator ? state.blankRoles.filter { $0 != guild } : []),
            "bridged_channel_ids": list(
                state.bridgedChannels.filter { access.channels[$0]?.contains(.viewChannel) == true }),
            "has_claimed": .bool(state.hasClaimed), "has_unclaimed": .bool(state.hasUnclaimed),
            "client_id": state.clientID.map { JSON($0) } ?? .null,
            "sign_in_url": state.clientID.map { .string(signInURL($0)) } ?? .null, "redirect_uri": .string(redirect),
        ])
    }

    private func change(_ request: APIRequest) async throws -> APIResponse {
        let guild = try await imports.guild(of: request, needing: .administrator)
        let checked = request.rechecking { _ = try await imports.guild(of: request, needing: .administrator) }
        var reader = BodyReader(try await checked.json())
        let (isReviewed, client) = (reader.bool("reviewed").value == true, reader.snowflake("client_id"))
        try reader.finish()
        if isReviewed { try await imports.database.run(ImportedGuild.markReviewed(guild)) }
        if client.isPresent { try await imports.database.run(ImportedGuild.setClient(client.value, of: guild)) }
        return try await state(request)
    }

    private func clientID(of guild: GuildID) async throws -> ApplicationID {
        guard let id = try await ImportedGuild.find(guild, in: imports.database)?.clientID else {
            throw APIError.unknownGuild
        }
        return id
    }

    private func face(of id: GuildID) async throws -> JSON {
        guard let guild = try await GuildLoading(imports.database).find(id) else {
            throw APIError.unknownGuild
        }
        return ["id": JSON(id), "name": .string(guild.name), "icon": guild.icon.map(JSON.string) ?? .null]
    }

    private func proof(_ request: APIRequest) async throws -> (guild: GuildID, author: UserID) {
        guard let proof = try await Proofs(imports.database).find(ProofLinks.digest(request.text("code"))) else {
            throw Self.unknownProof
        }
        return proof
    }

    /// Any other site with a sign-in by Discord holds its visitors' tokens, so only one of this guild's application counts.
    private func prove(_ request: APIRequest) async throws -> APIResponse {
        let guild = try request.id("guild")
        let client = try await clientID(of: guild)
        var reader = BodyReader(try await request.json())
        let token = reader.require("access_token", reader.string("access_token", length: 1...256)).flatMap(
            DiscordClient.token)
        try reader.finish()
        let refusal = APIError.form(
            ["access_token"], code: "TOKEN_INVALID", message: "Discord does not confirm this sign-in. Try again.")
        guard let token else { throw refusal }
        let grant = try await DiscordError.refusing(field: "access_token") {
            do { return try await imports.client("Bearer \(token)").get("/oauth2/@me") } catch DiscordError.wrongToken {
                throw refusal
            }
        }
        guard grant["application"]?["id"]?.snowflakeValue == client, let user = grant["user"]?["id"]?.snowflakeValue
        else {
            throw refusal
        }
        try await DiscordError.refusing(field: "access_token") { try await refresh(user, in: guild) }
        var response = APIResponse.json([
            "code": .string(try await ProofLinks(imports.database).issue(for: user, in: guild))
        ])
        response.headers[.cacheControl] = "no-store"
        return response
    }

    /// While a bridge runs, its bot can tell who has been banned or has lost roles since the last move.
    private func refresh(_ id: UserID, in guild: GuildID) async throws {
        guard let token = try await Bridges(of: guild, in: imports.database).load()?.token,
            var author = try await ImportedAuthors(of: guild, in: imports.database).find(id)
        else { return }
        let bot = imports.client("Bot \(token)")
        do {
            author.rights.take(member: try await bot.get("/guilds/\(guild)/members/\(id)"))
        } catch DiscordError.wrongToken {
            return
        } catch let error as DiscordError where error.status != nil {
            guard error.code == APIError.unknownMember.code else { return }
            guard try await bot.getIfAllowed("/guilds/\(guild)/bans/\(id)") == .none else { throw ProofLinks.banned }
            author.rights = AuthorRights(authorID: id)
        }
        try await imports.database.run(ImportedAuthors.put([author], in: guild, knowsMembers: true))
    }
}
