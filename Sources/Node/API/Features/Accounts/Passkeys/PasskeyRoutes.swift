import FluxCore
import FluxStore

/// Logging in with a passkey, alone or as the second step, and managing one's own.
struct PasskeyRoutes {
    let system: AccountSystem
    let owners: any Owners

    private var passkeys: PasskeyService { system.secondFactor.passkeys }

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/auth/passkey/start", "Start a login with a passkey", access: .anyone, limit: .login,
            body: ["ticket?": .text], response: .passkeyOptions,
            notes: "`ticket` is that of a login's first step. A server without a `passkey_origin` answers 404."
        ) { try await startLogin($0) }
        Route(
            .post, "/auth/passkey/finish", "Finish a login with a passkey", access: .anyone, limit: .login,
            body: ["passkey": .object, "ticket?": .text, "return_token?": .bool], response: .session,
            errors: [50014, 910_070, 910_071, 910_072]
        ) { try await finishLogin($0) }
        Route(
            .post, "/users/@me/mfa/passkey", "Start confirming a change with a passkey", access: .person,
            response: .passkeyOptions, errors: [910_070],
            notes: "The signed `passkey` replaces `code` wherever that confirms a change."
        ) { request in
            .secret(try await passkeys.options(.passkeyConfirmation, of: request.caller.userID))
        }
        Route(.get, "/users/@me/passkeys", "List passkeys", access: .person, response: .list(.passkey)) { request in
            .secret(.array(try await passkeys.store.list(of: request.caller.userID)))
        }
        Route(
            .post, "/users/@me/mfa/passkey/new", "Start adding a passkey", access: .person,
            body: .all(.confirmation, .secondFactor), response: .passkeyOptions, errors: [60008, 910_073],
            notes: "An account with a second factor also sends `code` or `passkey`."
        ) { try await startAdding($0) }
        Route(
            .post, "/users/@me/passkeys", "Add a passkey", access: .person,
            body: ["name": .string(1, 64), "passkey": .object, "keep_sharing?": .bool],
            response: .all(.passkey, .recoveryCodes), errors: [910_071, 910_073],
            notes: "`backup_codes` is empty unless this is the first second factor."
        ) { try await add($0) }
        Route(
            .patch, "/users/@me/passkeys/{passkey}", "Rename a passkey", access: .person,
            body: ["name": .string(1, 64)], response: .passkey, errors: [910_070]
        ) { try await rename($0) }
        Route(
            .post, "/users/@me/passkeys/{passkey}/delete", "Remove a passkey", access: .person, body: .secondFactor,
            errors: [60008, 910_070]
        ) {
            try await remove($0)
        }
    }

    private func startLogin(_ request: APIRequest) async throws -> APIResponse {
        try system.refuseForeignOrigin(request)
        var reader = BodyReader(try await request.json())
        let ticket = reader.string("ticket", length: 0...100).value
        try reader.finish()
        guard let ticket else { return .secret(try await passkeys.loginOptions()) }
        let user = try await system.tickets.user(of: ticket, .secondFactor, spending: false)
        return .secret(try await passkeys.options(.passkeySecondStep, of: user.id))
    }

    private func finishLogin(_ request: APIRequest) async throws -> APIResponse {
        try system.refuseForeignOrigin(request)
        var reader = BodyReader(try await request.json())
        let credential = reader.require("passkey", reader.object("passkey")) ?? JSON.null
        let ticket = reader.string("ticket", length: 0...100).value
        let returnsToken = reader.bool("return_token").value ?? false
        try reader.finish()
        let user: User
        if let ticket {
            // A refused passkey leaves the ticket good.
            user = try await system.tickets.user(of: ticket, .secondFactor, spending: false)
            try await passkeys.spend(credential, .passkeySecondStep, of: user.id)
            try await system.passSecondFactor(ticket: ticket)
        } else {
            user = try await person(passkeys.identify(credential))
        }
        return try await system.logIn(user, ticket: ticket, request, withTokens: returnsToken)
    }

    /// A passkey is a whole way in, so adding one takes all that a login takes.
    private func startAdding(_ request: APIRequest) async throws -> APIResponse {
        let body = try await request.json()
        let user = try await person(request.caller.userID)
        let proof = try SecondFactorProof(body)
        try await passkeys.requireRoom(for: user.id)
        try await system.accounts.confirmPassword(of: request, in: body)
        try await system.secondFactor.confirm(proof, of: user.id)
        return .secret(try await passkeys.creationOptions(for: user))
    }

    private func add(_ request: APIRequest) async throws -> APIResponse {
        var reader = BodyReader(try await request.json())
        let name = reader.require("name", reader.name("name", 1...64)) ?? ""
        let credential = reader.require("passkey", reader.object("passkey")) ?? JSON.null
        let keepsSharing = reader.bool("keep_sharing").value ?? false
        try reader.finish()
        let (userID, id) = (try request.caller.userID, try owners.mintID())
        let codes = try await system.secondFactor.add(
            passkey: credential, id: id, name: name, keepsSharing: keepsSharing, for: request.caller, owners: owners)
        return .secret(try await find(id, of: userID).overlaid(with: JSON(recoveryCodes: codes)))
    }

    private func rename(_ request: APIRequest) async throws -> APIResponse {
        var reader = BodyReader(try await request.json())
        let name = reader.require("name", reader.name("name", 1...64)) ?? ""
        try reader.finish()
        guard let passkey = try await passkeys.store.rename(request.id("passkey"), of: request.caller.userID, to: name)
        else { throw APIError.unknownPasskey }
        return .secret(passkey)
    }

    private func remove(_ request: APIRequest) async throws -> APIResponse {
        let proof = try SecondFactorProof(await request.json())
        let (userID, id) = (try request.caller.userID, try request.id("passkey"))
        // First, so that a wrong id costs no code.
        _ = try await find(id, of: userID)
        try await system.secondFactor.confirm(proof, of: userID)
        try await system.secondFactor.remove(passkey: id, of: userID, owners: owners)
        return .noContent
    }

    private func find(_ id: Snowflake, of userID: UserID) async throws -> JSON {
        let all = try await passkeys.store.list(of: userID)
        guard let passkey = all.first(where: { $0["id"]?.snowflakeValue == id }) else { throw APIError.unknownPasskey }
        return passkey
    }

    private func person(_ id: UserID) async throws -> User {
        guard let user = try await Users(system.database).find(id), !user.isDeleted else { throw APIError.unauthorized }
        return user
    }
}
