import FluxCommands
import FluxCore
import FluxStore

/// A member claims an imported author, and an administrator of the guild confirms it.
public struct ClaimRoutes: Sendable {
    private let services: Services
    private let database: Database

    public init(services: Services, database: Database) {
        self.services = services
        self.database = database
    }

    @RouteBuilder public var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/imported-authors", "List unclaimed imported authors", access: .person,
            query: ["query?": .string(0, 100), "limit?": .range(1, 100)], response: .list(.importedAuthor)
        ) { request in
            let limit = try request.query.integer("limit", in: 1...100) ?? 25
            let text = request.query["query"] ?? ""
            guard text.unicodeScalars.count <= 100 else {
                throw APIError.form(["query"], code: "BASE_TYPE_MAX_LENGTH", message: "Must be 100 or fewer in length.")
            }
            let found = try await authors(for: request).unclaimed(matching: text, limit: limit)
            return APIResponse.writing { writer in
                writer.beginArray()
                for author in found { author.write(to: &writer) }
                writer.endArray()
            }
        }
        Route(
            .get, "/guilds/{guild}/author-claims", "List claims", access: .person,
            response: .list(["author": .importedAuthor, "user": .user])
        ) { try await list($0) }
        Route(
            .put, "/guilds/{guild}/imported-authors/{author}/claims/{user}", "Claim an imported author",
            access: .person, limit: .guildChange, segments: ["user": .idOrMe]
        ) { request in
            let (authors, claimant) = (try await authors(for: request), try request.userID())
            guard try claimant == request.caller.userID else { throw APIError.missingPermissions }
            guard try await authors.claim(request.id("author"), by: claimant) else { throw APIError.unknownUser }
            return .noContent
        }
        Route(
            .delete, "/guilds/{guild}/imported-authors/{author}/claims/{user}", "Drop a claim", access: .person,
            limit: .guildChange, segments: ["user": .idOrMe]
        ) { request in
            let claimant = try request.userID()
            try await authors(for: request, needing: claimant == request.caller.userID ? [] : .administrator)
                .dropClaim(request.id("author"), by: claimant)
            return .noContent
        }
        Route(
            .post, "/guilds/{guild}/imported-authors/{author}/claims/{user}/confirm", "Confirm a claim",
            access: .person, limit: .guildChange, segments: ["user": .idOrMe]
        ) { try await confirm($0) }
    }

    private func authors(for request: APIRequest, needing permissions: Permissions = []) async throws -> ImportedAuthors
    {
        let guild = try request.id("guild")
        try await services.access(of: request.caller.userID, in: guild).require(permissions)
        return ImportedAuthors(of: guild, in: database)
    }

    private func list(_ request: APIRequest) async throws -> APIResponse {
        let (guild, caller) = (try request.id("guild"), try request.caller.userID)
        let seesAll = try await services.access(of: caller, in: guild).permissions.contains(.administrator)
        let claims = try await ImportedAuthors(of: guild, in: database).claims(of: seesAll ? nil : caller)
        let claimants = try await Users(database).batch(claims.map(\.claimant))
        return APIResponse.writing { writer in
            writer.beginArray()
            for claim in claims {
                guard let claimant = claimants[claim.claimant] else { continue }
                writer.beginObject()
                writer.key("author")
                claim.author.write(to: &writer)
                writer.key("user")
                claimant.write(to: &writer)
                writer.endObject()
            }
            writer.endArray()
        }
    }

    private func confirm(_ request: APIRequest) async throws -> APIResponse {
        let claimant = try request.userID()
        guard
            let rights = try await authors(for: request, needing: .administrator).confirm(
                request.id("author"), by: claimant)
        else { throw APIError.notFound }
        // Overwrites go first, because one may deny something that a role gives.
        for (channel, overwrite) in rights.overwrites {
            let body: JSON = [
                "type": 1, "allow": .string("\(overwrite.allow.rawValue)"),
                "deny": .string("\(overwrite.deny.rawValue)"),
            ]
            try await grant(.setOverwrite(channel, target: claimant), request, body: body)
            try await grant(.deleteOverwrite(channel, target: overwrite.id), request)
        }
        for role in rights.roles { try await grant(.addRole(claimant, role), request) }
        return .noContent
    }

    /// Acts as the administrator, so the hierarchy of roles holds and the audit log names them.
    private func grant(_ operation: GuildOperation, _ request: APIRequest, body: JSON = .null) async throws {
        do {
            _ = try await services.guildReply(operation, on: request.id("guild"), request, body: body)
        } catch let error as APIError where error.status == 403 || error.status == 404 {
            // The role is above the administrator's own, or it is gone.
        }
    }
}

extension ImportedAuthor {
    fileprivate func write(to writer: inout JSONWriter) {
        writer.beginObject()
        writer.key("user")
        user.write(to: &writer)
        writer.field("name", name)
        writer.field("roles", roles)
        writer.field("message_count", messageCount)
        writer.endObject()
    }
}
