import FluxCore

/// Switching the second factor on and off, and the second step of a login.
struct SecondFactorRoutes {
    let system: AccountSystem
    let owners: any Owners

    func register(in routes: RouteTable) {
        let confirm = system.accounts.confirmation(in: routes)
        routes.add(.post, "/auth/mfa/totp", access: .anyone, limit: .login) { try await logIn($0) }
        routes.add(.post, "/users/@me/mfa/totp/enable", access: .person) { call in
            let body = try await call.json()
            var form = FormReader(body)
            let (secret, code) = (form.required("secret"), form.required("code"))
            try form.check()
            try await confirm(call, body)
            return answer(
                try await system.secondFactor.add(secret: secret, code: code, of: call.caller.userID, owners: owners))
        }
        routes.add(.post, "/users/@me/mfa/totp/disable", access: .person) { call in
            try await spendCode(of: call)
            try await system.secondFactor.remove(of: call.caller.userID, owners: owners)
            return .noContent
        }
        routes.add(.post, "/users/@me/mfa/codes", access: .person) { call in
            try await spendCode(of: call)
            return answer(try await system.secondFactor.renewRecoveryCodes(of: call.caller.userID))
        }
    }

    private func logIn(_ call: APIRequest) async throws -> APIResponse {
        try system.refuseForeignOrigin(call)
        var form = FormReader(try await call.json())
        let (ticket, code, returnsToken) = (form.required("ticket"), form.required("code"), form.flag("return_token"))
        try form.check()
        // A mistyped code leaves the ticket good.
        let user = try await system.tickets.user(of: ticket, .secondFactor, spending: false)
        try await system.secondFactor.spend(code, of: user.id)
        try await system.tickets.user(of: ticket, .secondFactor, spending: true)
        return try await system.logIn(user, call, withTokens: returnsToken)
    }

    private func spendCode(of call: APIRequest) async throws {
        try await system.secondFactor.spend(FormReader.only("code", of: call.json()), of: call.caller.userID)
    }

    private func answer(_ recoveryCodes: [String]) -> APIResponse {
        .secret(["backup_codes": .array(recoveryCodes.map { ["code": .string($0), "consumed": false] })])
    }
}
