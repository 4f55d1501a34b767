import FluxCore

/// A dispatch of the gateway. A second READY means a new session: events may have been missed.
public struct GatewayEvent: Sendable, Equatable {
    /// Such as `MESSAGE_CREATE`.
    public let name: String
    public let data: JSON
}

/// The ways in which a ``GatewayClient`` fails.
public enum GatewayError: Error, Sendable, Equatable {
    /// The URL has no host, or a scheme other than `ws`, `wss`, `http` and `https`.
    case invalidURL
    /// The first connection failed. Later ones are retried.
    case unreachable(String)
    /// The server closed with a code after which clients do not return, such as 4004 for a bad token.
    case closed(code: Int)
    /// The server refused a message, with an error code of the API.
    case refused(code: Int, message: String)
    /// A message exceeds the 64 KiB of a frame.
    case tooLarge
    /// 4,096 events were unread, or 256 sends unanswered.
    case overloaded
    /// A send had no answer within a minute, or before the client stopped. The message may have been stored.
    case unanswered
    /// The client is not running, or was started twice.
    case wrongState
}
