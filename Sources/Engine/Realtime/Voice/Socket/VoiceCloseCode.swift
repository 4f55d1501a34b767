import FluxCore

/// The voice gateway's close codes, without those of the media engine (protocol 9.7).
public enum VoiceCloseCode: UInt16, Sendable {
    case undecodable = 4002
    case notAuthenticated = 4003
    case authenticationFailed = 4004
    case alreadyAuthenticated = 4005
    case sessionInvalid = 4006
    case timedOut = 4009
    /// The main gateway says what follows.
    case disconnected = 4014
    case badRequest = 4020
    case rateLimited = 4021

    /// The signal that closes with this code.
    public var signal: MediaSignal { .close(code: rawValue, reason: reason) }

    private var reason: String {
        switch self {
        case .undecodable: "The payload cannot be read."
        case .notAuthenticated: "Identify first."
        case .authenticationFailed: "The token is not valid."
        case .alreadyAuthenticated: "This connection has identified already."
        case .sessionInvalid: "There is nothing to resume."
        case .timedOut: "The connection timed out."
        case .disconnected: "Disconnected."
        case .badRequest: "Use version 8."
        case .rateLimited: "Too much was sent."
        }
    }
}
