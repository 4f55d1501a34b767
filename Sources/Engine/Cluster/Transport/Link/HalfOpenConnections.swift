import NIOConcurrencyHelpers
import NIOCore
import OrderedCollections

/// The accepted connections whose handshake is not done, and their bound: one more, and the oldest is closed.
final class HalfOpenConnections: Sendable {
    private let bound: Int
    private let channels = NIOLockedValueBox<OrderedDictionary<ObjectIdentifier, any Channel>>([:])

    init(bound: Int) {
        self.bound = bound
    }

    /// How many there are.
    var count: Int { channels.withLockedValue { $0.count } }

    /// Takes a connection in; gives the one that has to go for it.
    func admit(_ channel: any Channel) -> (any Channel)? {
        channels.withLockedValue { channels in
            channels[ObjectIdentifier(channel)] = channel
            return channels.count > bound ? channels.removeFirst().value : nil
        }
    }

    /// The connection's handshake is done, or it is closed.
    func release(_ channel: any Channel) {
        channels.withLockedValue { _ = $0.removeValue(forKey: ObjectIdentifier(channel)) }
    }
}
