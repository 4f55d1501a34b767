import FluxCore

/// Switching the second factor on and off, and the second step of a login.
struct SecondFactorRoutes {
    let system: AccountSystem
    let owners: any Owners

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/auth/mfa/totp", "Give the second factor", access: .anyone, limit: .login,
            body: ["ticket": .text, "code": .text, "return_token?": .bool], response: .session, errors: [50014, 60008]
        ) { try await logIn($0) }
        Route(
            .post, "/users/@me/mfa/totp/enable", "Enable TOTP", access: .person,
            body: [
                "secret": .text, "code": .text, "password?": .text, "passkey?": .object, "backup_code?": .text,
                "keep_sharing?": .bool,
            ],
            response: .recoveryCodes, errors: [60001, 60005, 60008],
            notes: "An account with passkeys also sends `passkey` or `backup_code`."
        ) { request in
            let body = try await request.json()
            var form = FormReader(body)
            let (secret, code) = (form.required("secret"), form.required("code"))
            let keepsSharing = form.flag("keep_sharing")
            try form.check()
            let proof = try SecondFactorProof(body, codeField: "backup_code")
            try await system.accounts.confirmPassword(of: request, in: body)
            return respond(
                try await system.secondFactor.add(
                    secret: secret, code: code, proof: proof, keepsSharing: keepsSharing, for: request.caller,
                    owners: owners))
        }
        Route(
            .post, "/users/@me/mfa/totp/disable", "Disable TOTP", access: .person, body: .secondFactor,
            errors: [60002, 60008], notes: "Passkeys stay."
        ) { request in
            try await spendProof(of: request)
            try await system.secondFactor.removeApp(of: request.caller.userID, owners: owners)
            return .noContent
        }
        Route(
            .post, "/users/@me/mfa/codes", "Renew recovery codes", access: .person, body: .secondFactor,
            response: .recoveryCodes, errors: [60002, 60008], notes: "The former codes stop working."
        ) { request in
            try await spendProof(of: request)
            return respond(try await system.secondFactor.renewRecoveryCodes(of: request.caller.userID))
        }
    }

    private func logIn(_ request: APIRequest) async throws -> APIResponse {
        try system.refuseForeignOrigin(request)
        var form = FormReader(try await request.json())
        let (ticket, code, returnsToken) = (form.required("ticket"), form.required("code"), form.flag("return_token"))
        try form.check()
        // A mistyped code leaves the ticket good.
        let user = try await system.tickets.user(of: ticket, .secondFactor, spending: false)
        try await system.secondFactor.spend(code, of: user.id)
        try await system.passSecondFactor(ticket: ticket)
        return try await system.logIn(user, ticket: ticket, request, withTokens: returnsToken)
    }

    private func spendProof(of request: APIRequest) async throws {
        let body = try await request.json()
        let proof = try SecondFactorProof(body) ?? .code(FormReader.only("code", of: body))
        try await system.secondFactor.spend(proof, of: request.caller.userID)
    }

    private func respond(_ recoveryCodes: [String]) -> APIResponse {
        .secret(JSON(recoveryCodes: recoveryCodes))
    }
}

extension JSON {
    init(recoveryCodes: [String]) {
        self = ["backup_codes": .array(recoveryCodes.map { ["code": .string($0), "consumed": false] })]
    }
}
