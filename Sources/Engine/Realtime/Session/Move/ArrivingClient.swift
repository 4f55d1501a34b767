import FluxCommands
import FluxCore

/// A connection whose client wants its session back.
struct ArrivingClient: ResumingClient {
    /// The last dispatch that the client has.
    let sequence: UInt64
    let identity: GatewayIdentity
    let transport: any SessionTransport
    let completion: LoopSessions.Completion

    var userID: UserID { identity.userID }
    var skipsSearch: Bool { transport.canIdentify }
    var waited: UInt64 { transport.openingMilliseconds }

    func mayResume(from loginID: LoginID?) -> Bool { identity.mayResume(from: loginID) }
    func sendQueued() -> Bool { transport.sendQueued() }
    func refuse(resumable: Bool) { completion(.failure(.invalidSession(resumable: resumable))) }
}

extension GatewayIdentity {
    /// A token that only reads gets no session of another login, which may be in a call.
    fileprivate func mayResume(from holder: LoginID?) -> Bool { tokenLimits.access > .read || loginID == holder }
}

extension Session {
    func mayBeResumed(by other: GatewayIdentity) -> Bool { other.userID == userID && other.mayResume(from: loginID) }
}
