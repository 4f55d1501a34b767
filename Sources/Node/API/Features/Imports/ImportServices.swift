import FluxCommands
import FluxCore
import FluxOutgoing
import FluxStore

/// What the routes of imports share.
package struct ImportServices: Sendable {
    let services: Services
    let database: Database
    let discord: DiscordAddresses
    let http: OutgoingHTTP
    let publicOrigin: String

    package init(
        services: Services, database: Database, discord: DiscordAddresses, http: OutgoingHTTP, publicOrigin: String
    ) {
        (self.services, self.database, self.discord) = (services, database, discord)
        (self.http, self.publicOrigin) = (http, publicOrigin)
    }

    @RouteBuilder package var routes: [Route] {
        ClaimRoutes(imports: self).routes
        ProofRoutes(imports: self).routes
        MoveRoutes(imports: self).routes
        BridgeRoutes(imports: self).routes
    }

    func client(_ authorization: String?) -> DiscordClient {
        DiscordClient(discord, http: http, authorization: authorization, patience: .short)
    }

    /// The request's guild. Refuses strangers, and members without the permissions.
    func guild(of request: APIRequest, needing permissions: Permissions = []) async throws -> GuildID {
        let guild = try request.id("guild")
        try await services.access(of: request.caller.userID, in: guild).require(permissions)
        return guild
    }

    /// A move passes the quotas and writes ids of its source's choice, so it is for those who run the server.
    func requireServerAdministrator(_ request: APIRequest) async throws {
        guard try !request.caller.isPersonalToken else { throw APIError.notForPersonalTokens }
        guard try await AdministeredUsers(database).administrators().contains(request.caller.userID) else {
            throw APIError(
                status: 403, code: APIError.missingPermissions.code,
                message: "Only an administrator of this server can move a guild here.")
        }
    }

    func requireOwner(of guild: GuildID, _ request: APIRequest) async throws {
        guard try await GuildLoading(database).find(guild)?.ownerID == request.caller.userID else {
            throw APIError(
                status: 403, code: APIError.missingPermissions.code,
                message: "This guild is here already, and only its owner can add to it.")
        }
    }

    /// Reads `token`.
    static func token(in reader: inout BodyReader) -> String? {
        guard let pasted = reader.string("token", length: 1...1_024).value else { return nil }
        let token = DiscordClient.token(pasted)
        if token == nil { reader.refuse("token", code: "TOKEN_INVALID", message: DiscordError.wrongToken.description) }
        return token
    }

    /// Gives a claimant the author's rights. The messages follow within seconds (`AuthorMove`).
    ///
    /// The claim is stored first, so that two people cannot both get the rights. A refusal frees it, and after any other failure
    /// the same request goes on.
    /// - Returns: false if the author cannot be claimed by them.
    func confirm(_ authorID: UserID, by claimant: UserID, in guild: GuildID, isProven: Bool, _ request: APIRequest)
        async throws
        -> Bool
    {
        let authors = ImportedAuthors(of: guild, in: database)
        if let author = try await authors.find(authorID), author.claim == nil, author.isMoving {
            throw APIError(
                status: 409, code: 910_045, message: "An earlier claim is still being undone. Try again in a moment.")
        }
        guard let author = try await authors.confirm(authorID, by: claimant, isProven: isProven),
            let claim = author.claim
        else { return false }
        guard let time = claim.time, claim.granted == nil else { return true }
        var key = StableHash()
        for number in [authorID.rawValue, claimant.rawValue, UInt64(bitPattern: time.microseconds)] { key.add(number) }
        let command = GuildCommand(
            caller: Caller(try request.caller),
            reason: isProven ? "Proved to be \(author.name) on Discord" : "Confirmed to be \(author.name)",
            idempotencyKey: key.value | 1,
            operation: isProven ? .imports(.grantProven) : .imports(.grant, member: claimant),
            body: author.rights.json)
        do {
            let reply = try await services.owners.perform(command, on: guild)
            guard let granted = AuthorRights(json: try JSON.parse(reply.body)) else { throw APIError.internalFailure }
            try await authors.noteGranted(granted, to: claimant)
        } catch let refusal as APIError where isProven && refusal.code == APIError.bannedFromGuild.code {
            // The claim stays, without rights. Otherwise the same link would let them in with a new account.
            try await authors.noteGranted(AuthorRights(authorID: authorID), to: claimant)
            throw refusal
        } catch let refusal as APIError where refusal.status < 500 {
            if refusal.code == APIError.removedFromGuild.code {
                // Otherwise the same link would let them in with a new account.
                try await Removals(database).extend(to: authorID, inImported: guild)
            }
            try await authors.undo(authorID, by: claimant)
            throw refusal
        }
        return true
    }
}

extension ImportedAuthor {
    var json: JSON {
        [
            "user": .written { user.write(to: &$0) }, "name": .string(name), "roles": .array(roles.map { JSON($0) }),
            "message_count": JSON(messageCount),
        ]
    }
}
