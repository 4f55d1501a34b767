import FluxCore
import HTTPTypes

/// A refusal in the words of RFC 6749 (4.1.2.1 and 5.2). Its description is our own ASCII, and never repeats what the client sent.
struct OAuthError: Error, Equatable {
    enum Kind: String {
        case invalidRequest = "invalid_request"
        case invalidClient = "invalid_client"
        case invalidGrant = "invalid_grant"
        case invalidScope = "invalid_scope"
        case unsupportedGrantType = "unsupported_grant_type"
        case unsupportedResponseType = "unsupported_response_type"
        case accessDenied = "access_denied"
    }

    let kind: Kind
    let description: String

    init(_ kind: Kind, _ description: String) { (self.kind, self.description) = (kind, description) }

    static let invalidClient = OAuthError(.invalidClient, "The client id or the client secret is wrong or missing.")

    /// The token endpoint's answer. It also has the two keys of every other error, which Discord's libraries read.
    var response: APIResponse {
        var response = APIResponse.secret([
            "error": .string(kind.rawValue), "error_description": .string(description),
            "message": .string(description), "code": 0,
        ])
        response.status = kind == .invalidClient ? 401 : 400
        if kind == .invalidClient { response.headers[.wwwAuthenticate] = "Basic realm=\"OAuth2\"" }
        return response
    }
}

extension APIError {
    static let invalidAccessToken = APIError(status: 403, code: 50025, message: "Invalid OAuth2 access token")
    static let missingScope = APIError(status: 403, code: 50026, message: "Missing required OAuth2 scope")
}
