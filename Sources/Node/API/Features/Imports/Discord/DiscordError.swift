import FluxCore

/// Why a request to Discord has failed. No case holds a token.
package enum DiscordError: Error, Sendable, Equatable, CustomStringConvertible {
    case wrongToken
    /// Nothing was done.
    case refused(status: Int, code: Int, message: String)
    /// No answer, or a fault of Discord's. A write may have been done.
    case unreachable(String)
    /// Nothing was done, and the caller did not want to wait.
    case limited(Duration)

    package var status: Int? { if case .refused(let status, _, _) = self { status } else { nil } }
    package var code: Int? { if case .refused(_, let code, _) = self { code } else { nil } }

    package var description: String {
        switch self {
        case .wrongToken:
            "Discord does not accept this bot token. Reset it on the Bot page of the developer portal, and use the new one."
        case .refused(let status, let code, let message): "Discord refused a request: \(message) (\(status)/\(code))."
        case .unreachable(let reason): "Discord cannot be reached. \(reason)"
        case .limited: "Discord's rate limit is reached. Try again later."
        }
    }

    /// Runs a route's calls to Discord.
    /// - Parameter field: the member of the body that holds the credential.
    static func refusing<Value>(field: String, _ calls: () async throws -> Value) async throws -> Value {
        do { return try await calls() } catch let error as DiscordError {
            if error == .wrongToken { throw APIError.form([field], code: "TOKEN_INVALID", message: error.description) }
            throw APIError(status: 502, code: 0, message: error.description)
        }
    }
}
