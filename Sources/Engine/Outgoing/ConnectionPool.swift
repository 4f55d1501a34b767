import NIOConcurrencyHelpers
import NIOCore

/// Idle connections of one client, whose rules for TLS, proxy and private addresses do not change.
///
/// A connection beyond the limits is closed. The server may close one at any moment, so use it only for a request that may be repeated.
package final class ConnectionPool: Sendable {
    /// What two requests must have in common to share a connection.
    package struct Key: Hashable {
        var host: String
        var port: Int
        var isSecure: Bool
        /// Whether the address has passed the guard against private addresses.
        var isGuarded: Bool

        package init(host: String, port: Int, isSecure: Bool, isGuarded: Bool = false) {
            self.host = host
            self.port = port
            self.isSecure = isSecure
            self.isGuarded = isGuarded
        }
    }

    private struct Idle {
        let key: Key
        let connection: ClientConnection
        let expiry: Scheduled<Void>
    }

    static let limitPerKey = 16
    /// Beyond it, the oldest goes.
    static let limit = 64
    /// Apache and Node.js close a connection after 5 s.
    private static let idleTime = TimeAmount.seconds(4)

    private let idle = NIOLockedValueBox<[Idle]>([])

    package init() {}

    /// The newest one that is open, as far as is known.
    package func take(_ key: Key) -> ClientConnection? {
        let found = idle.withLockedValue { idle in
            idle.lastIndex { $0.key == key && $0.connection.isOpen }.map { idle.remove(at: $0) }
        }
        found?.expiry.cancel()
        return found?.connection
    }

    /// - Parameter connection: its last response has been read to the end.
    package func keep(_ connection: ClientConnection, for key: Key) {
        connection.beginIdling()
        let new = Idle(key: key, connection: connection, expiry: connection.close(at: .now() + Self.idleTime))
        let surplus: Idle? = idle.withLockedValue { idle in
            idle.removeAll { !$0.connection.isOpen }
            guard idle.count(where: { $0.key == key }) < Self.limitPerKey else { return new }
            idle.append(new)
            return idle.count > Self.limit ? idle.removeFirst() : nil
        }
        surplus?.expiry.cancel()
        surplus?.connection.close()
    }
}
