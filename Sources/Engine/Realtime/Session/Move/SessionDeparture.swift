import FluxCluster
import FluxCore

/// Another node is taking a session. A state machine without I/O.
package struct SessionDeparture: Equatable, Sendable {
    /// The outcome once the taker follows the session's streams.
    package enum Freezing: Equatable {
        /// The session has got more streams meanwhile: it is described again.
        case describe
        /// It is sent as it is now.
        case send
    }

    /// The `sequence` of an offer, which the taker sends back. A real number would be outdated by the next event in a full ring.
    package static let unknownSequence = UInt64.max

    /// Names the move; a later one takes the place of an earlier.
    package let ticket: UInt64
    package let node: NodeID
    /// The last dispatch that the client has. If it is `unknownSequence`, all that are held move.
    package let sequence: UInt64
    /// Whether the node has been sent the session: what it is answered from then on is for there.
    package private(set) var isFrozen = false

    /// Whether this is the move that a message speaks of.
    package func isFor(_ ticket: UInt64, _ node: NodeID) -> Bool { self.ticket == ticket && self.node == node }

    /// The session has seen its streams up to where the taker follows them.
    /// - Parameters:
    ///   - streams: what the session listens to now.
    ///   - reached: what the taker follows.
    package mutating func freeze(_ streams: [StreamKey], reached: [StreamKey: StreamPosition]) -> Freezing {
        guard streams.allSatisfy({ reached[$0] != nil }) else { return .describe }
        isFrozen = true
        return .send
    }
}
