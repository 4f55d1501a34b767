import FluxCore
import HTTPTypes

/// The last steps that all ways to sign in share.
extension AccountSystem {
    func refuseForeignOrigin(_ call: APIRequest) throws(APIError) {
        guard origin.allowsWrite(call.request.head) else { throw .crossOrigin }
    }

    /// Logs a person in, or answers with a ticket if they have a second factor.
    func passFirstFactor(_ user: User, _ call: APIRequest, withTokens: Bool) async throws -> APIResponse {
        guard user.hasSecondFactor else { return try await logIn(user, call, withTokens: withTokens) }
        let ticket = try await tickets.issue(.secondFactor, to: user.id.description)
        return .secret(["mfa": true, "totp": true, "backup": true, "ticket": .string(ticket)])
    }

    /// Begins the login of a person who has passed every check.
    func logIn(_ user: User, _ call: APIRequest, status: Int = 200, withTokens: Bool) async throws -> APIResponse {
        let grant = try await logins.begin(
            for: user, clientInfo: call.request.headers[.userAgent], address: call.context.clientAddress)
        return answer(grant, status: status, withTokens: withTokens, withCookies: true)
    }

    func answer(_ grant: SessionGrant, status: Int, withTokens: Bool, withCookies: Bool) -> APIResponse {
        var answer = APIResponse.writing { grant.write(to: &$0, withTokens: withTokens) }
        answer.status = status
        answer.headers[.cacheControl] = "no-store"
        if withCookies {
            let fields = cookies.setting(accessToken: grant.accessToken, refreshToken: grant.refreshToken)
            for field in fields { answer.headers.append(field) }
        }
        return answer
    }
}

extension APIResponse {
    /// JSON that neither a browser nor a proxy may keep.
    static func secret(_ json: JSON) -> APIResponse {
        var answer = APIResponse.json(json)
        answer.headers[.cacheControl] = "no-store"
        return answer
    }
}
