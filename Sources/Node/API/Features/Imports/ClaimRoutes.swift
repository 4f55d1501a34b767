import FluxCommands
import FluxCore
import FluxStore

/// A member claims an imported author, and an administrator of the guild confirms or undoes it.
struct ClaimRoutes: Sendable {
    private static let bulkLimit = 100

    let imports: ImportServices

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/imported-authors", "List unclaimed imported authors", access: .person,
            query: ["query?": .string(0, 100), "limit?": .range(1, 100), "claimed?": .bool],
            response: .list(.all(.importedAuthor, ["claimed_by?": .user, "proven?": .bool, "can_undo?": .bool])),
            notes: "With `claimed=true`, which needs ADMINISTRATOR, it lists the claimed ones, the newest first."
        ) { try await listAuthors($0) }
        Route(
            .get, "/guilds/{guild}/author-claims", "List claims", access: .person,
            response: .list(["author": .importedAuthor, "user": .user]),
            notes: "It lists the caller's pending claim, or up to 1,000 for a holder of ADMINISTRATOR."
        ) { try await listClaims($0) }
        Route(
            .put, "/guilds/{guild}/imported-authors/{author}/claims/{user}", "Claim an imported author",
            access: .person, limit: .guildChange, segments: ["user": .idOrMe],
            notes: "It replaces the caller's pending claim."
        ) { request in
            let (authors, claimant) = (try await authors(for: request), try request.userID())
            guard try claimant == request.caller.userID else { throw APIError.missingPermissions }
            guard try await authors.claim(request.id("author"), by: claimant) else { throw APIError.unknownUser }
            return .noContent
        }
        Route(
            .delete, "/guilds/{guild}/imported-authors/{author}/claims/{user}", "Drop a claim", access: .person,
            limit: .guildChange, segments: ["user": .idOrMe], notes: "Somebody else's claim needs ADMINISTRATOR."
        ) { request in
            let claimant = try request.userID()
            try await authors(for: request, needing: claimant == request.caller.userID ? [] : .administrator)
                .dropClaim(request.id("author"), by: claimant)
            return .noContent
        }
        Route(
            .post, "/guilds/{guild}/imported-authors/{author}/claims/{user}/confirm", "Confirm a claim",
            access: .person, limit: .guildChange, segments: ["user": .idOrMe], needs: .administrator, errors: [910_045],
            notes: "The messages follow in the background."
        ) { request in
            let guild = try await imports.guild(of: request, needing: .administrator)
            guard
                try await imports.confirm(
                    request.id("author"), by: request.userID(), in: guild, isProven: false, request)
            else { throw APIError.notFound }
            return .noContent
        }
        Route(
            .post, "/guilds/{guild}/author-claims/confirm", "Confirm several claims", access: .person,
            limit: .guildChange,
            body: ["claims": .list(["author_id": .id, "user_id": .id], 1, Self.bulkLimit)],
            response: ["confirmed": .list(.id), "failed": .list(.id)], needs: .administrator,
            notes: "It returns the authors' ids."
        ) { try await confirmSeveral($0) }
        Route(
            .delete, "/guilds/{guild}/imported-authors/{author}/claim", "Undo a claim", access: .person,
            limit: .guildChange, needs: .administrator, errors: [910_041]
        ) { try await undo($0) }
    }

    private func authors(for request: APIRequest, needing permissions: Permissions = []) async throws -> ImportedAuthors
    {
        ImportedAuthors(of: try await imports.guild(of: request, needing: permissions), in: imports.database)
    }

    private func listAuthors(_ request: APIRequest) async throws -> APIResponse {
        let limit = try request.query.integer("limit", in: 1...100) ?? 25
        let text = request.query["query"] ?? ""
        guard text.unicodeScalars.count <= 100 else {
            throw APIError.form(["query"], code: "BASE_TYPE_MAX_LENGTH", message: "Must be 100 or fewer in length.")
        }
        guard try request.query.flag("claimed") == true else {
            return .json(.array(try await authors(for: request).unclaimed(matching: text, limit: limit).map(\.json)))
        }
        let found = try await authors(for: request, needing: .administrator).claimed(matching: text, limit: limit)
        let claimants = try await Users(imports.database).batch(found.compactMap(\.claim?.user))
        let listed = found.compactMap { author -> JSON? in
            guard let claim = author.claim, let user = claimants[claim.user] else { return .none }
            return author.json.overlaid(with: [
                "claimed_by": .written { user.write(to: &$0) }, "proven": .bool(claim.isProven),
                "can_undo": .bool(claim.time != nil),
            ])
        }
        return .json(.array(listed))
    }

    private func listClaims(_ request: APIRequest) async throws -> APIResponse {
        let (guild, caller) = (try request.id("guild"), try request.caller.userID)
        let seesAll = try await imports.services.access(of: caller, in: guild).permissions.contains(.administrator)
        let claims = try await ImportedAuthors(of: guild, in: imports.database).claims(of: seesAll ? nil : caller)
        let claimants = try await Users(imports.database).batch(claims.map(\.claimant))
        let listed = claims.compactMap { claim -> JSON? in
            guard let user = claimants[claim.claimant] else { return .none }
            return ["author": claim.author.json, "user": .written { user.write(to: &$0) }]
        }
        return .json(.array(listed))
    }

    /// The guild checks the caller again with each claim.
    private func confirmSeveral(_ request: APIRequest) async throws -> APIResponse {
        let guild = try await imports.guild(of: request, needing: .administrator)
        let checked = request.rechecking { _ = try await imports.guild(of: request, needing: .administrator) }
        var reader = BodyReader(try await checked.json())
        let field = reader.parts("claims", count: 1...Self.bulkLimit) { part in
            (part.require("author_id", part.snowflake("author_id")), part.require("user_id", part.snowflake("user_id")))
        }
        let claims = reader.require("claims", field) ?? []
        try reader.finish()
        var (confirmed, failed) = ([JSON](), [JSON]())
        for case (let author?, let user?) in claims {
            var isConfirmed = false
            do {
                isConfirmed = try await imports.confirm(author, by: user, in: guild, isProven: false, request)
            } catch let refusal as APIError where refusal.status < 500 {}
            if isConfirmed { confirmed.append(JSON(author)) } else { failed.append(JSON(author)) }
        }
        return .json(["confirmed": .array(confirmed), "failed": .array(failed)])
    }

    /// The rights go first. If the rest fails, the claim is still listed and can be undone again.
    private func undo(_ request: APIRequest) async throws -> APIResponse {
        let (authors, id) = (try await authors(for: request, needing: .administrator), try request.id("author"))
        guard let claim = try await authors.find(id)?.claim else { throw APIError.notFound }
        guard claim.time != nil else {
            throw APIError(
                status: 400, code: 910_041,
                message: "This claim cannot be undone: an earlier version confirmed it, or its account is deleted.")
        }
        if let granted = claim.granted {
            _ = try await imports.services.guildReply(
                .imports(.revoke, member: claim.user), on: request.id("guild"), request, body: granted.json)
        }
        try await authors.undo(id, by: claim.user)
        return .noContent
    }
}
