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

    public func register(in routes: RouteTable) {
        routes.add(.get, "/guilds/{guild}/imported-authors", access: .person) { call in
            let limit = try call.query.integer("limit", in: 1...100) ?? 25
            let text = call.query["query"] ?? ""
            guard text.unicodeScalars.count <= 100 else {
                throw APIError.form(["query"], code: "BASE_TYPE_MAX_LENGTH", message: "Must be 100 or fewer in length.")
            }
            let found = try await authors(for: call).unclaimed(matching: text, limit: limit)
            return APIResponse.writing { writer in
                writer.beginArray()
                for author in found { author.write(to: &writer) }
                writer.endArray()
            }
        }
        routes.add(.get, "/guilds/{guild}/author-claims", access: .person) { try await list($0) }
        let claim = "/guilds/{guild}/imported-authors/{author}/claims/{user}"
        routes.add(.put, claim, access: .person, limit: .guildChange) { call in
            let (authors, claimant) = (try await authors(for: call), try call.userID())
            guard try claimant == call.caller.userID else { throw APIError.missingPermissions }
            guard try await authors.claim(call.id("author"), by: claimant) else { throw APIError.unknownUser }
            return .noContent
        }
        routes.add(.delete, claim, access: .person, limit: .guildChange) { call in
            let claimant = try call.userID()
            try await authors(for: call, needing: claimant == call.caller.userID ? [] : .administrator)
                .dropClaim(call.id("author"), by: claimant)
            return .noContent
        }
        routes.add(.post, claim + "/confirm", access: .person, limit: .guildChange) { try await confirm($0) }
    }

    private func authors(for call: APIRequest, needing permissions: Permissions = []) async throws -> ImportedAuthors {
        let guild = try call.id("guild")
        try await services.access(of: call.caller.userID, in: guild).require(permissions)
        return ImportedAuthors(of: guild, in: database)
    }

    private func list(_ call: APIRequest) async throws -> APIResponse {
        let (guild, caller) = (try call.id("guild"), try call.caller.userID)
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

    private func confirm(_ call: APIRequest) async throws -> APIResponse {
        let claimant = try call.userID()
        guard
            let rights = try await authors(for: call, needing: .administrator).confirm(call.id("author"), by: claimant)
        else { throw APIError.notFound }
        // Overwrites go first, because one may deny something that a role gives.
        for (channel, overwrite) in rights.overwrites {
            let body: JSON = [
                "type": 1, "allow": .string("\(overwrite.allow.rawValue)"),
                "deny": .string("\(overwrite.deny.rawValue)"),
            ]
            try await grant(.setOverwrite(channel, target: claimant), call, body: body)
            try await grant(.deleteOverwrite(channel, target: overwrite.id), call)
        }
        for role in rights.roles { try await grant(.addRole(claimant, role), call) }
        return .noContent
    }

    /// Acts as the administrator, so the hierarchy of roles holds and the audit log names them.
    private func grant(_ operation: GuildOperation, _ call: APIRequest, body: JSON = .null) async throws {
        do {
            _ = try await services.guildReply(operation, on: call.id("guild"), call, body: body)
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
