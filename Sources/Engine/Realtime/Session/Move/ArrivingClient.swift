import FluxCommands
import FluxCore

/// A connection whose client wants its session back.
package struct ArrivingClient {
    package typealias Completion = (Result<any SessionHandle, SessionRefusal>) -> Void

    /// The last dispatch that the client has.
    package let sequence: UInt64
    let identity: GatewayIdentity
    package let transport: any SessionTransport
    let completion: Completion

    package init(
        sequence: UInt64, identity: GatewayIdentity, transport: any SessionTransport, completion: @escaping Completion
    ) {
        (self.sequence, self.identity, self.transport, self.completion) = (sequence, identity, transport, completion)
    }

    /// Tells the client that its session cannot be had. - Parameter resumable: whether it may try again.
    package func refuse(resumable: Bool) { completion(.failure(.invalidSession(resumable: resumable))) }
}

extension GatewayIdentity {
    /// A token that only reads gets no session of another login, which may be in a call.
    func mayResume(from holder: LoginID?) -> Bool { tokenLimits.access > .read || loginID == holder }
}

extension HostedSession {
    func mayBeResumed(by client: GatewayIdentity, after sequence: UInt64) -> Bool {
        life.isReady && client.userID == userID && client.mayResume(from: loginID) && ring.resumable.contains(sequence)
    }
}
