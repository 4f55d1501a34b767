import CCurl
import Glibc
import NIOCore

/// libcurl's connections of one client. Freeing it closes them, which libcurl itself does only during later transfers.
///
/// Safe: it stays on the thread of `CurlLoop`, so it needs no locks, and that frees it only after its last transfer.
final class ConnectionCache {
    /// Apache and Node.js close a connection after 5 s.
    private static let idleSeconds = 4

    /// When to free it. Nil while it has a transfer.
    var expiry: NIODeadline? { transfers > 0 ? nil : lastUse + .seconds(Int64(Self.idleSeconds)) }

    /// Held, so that no other client gets its identity and with that these connections.
    private let client: CurlClient
    private let share: UnsafeMutableRawPointer
    private var transfers = 0
    private var lastUse = NIODeadline.now()
    /// By their own port, which is all that libcurl tells of a connection that it reuses.
    private var idleSockets: [Int: Int32] = [:]

    init?(of client: CurlClient) {
        guard let share = flux_curl_connection_cache() else { return nil }
        (self.client, self.share) = (client, share)
    }

    deinit { curl_share_cleanup(share) }

    func add(_ handle: CurlHandle) {
        transfers += 1
        handle.set(CURLOPT_SHARE, pointer: share)
        // libcurl rounds the age down.
        handle.set(CURLOPT_MAXAGE_CONN, Self.idleSeconds - 1)
    }

    /// After the handle has left the multi handle.
    func remove(_ handle: CurlHandle) {
        handle.set(CURLOPT_SHARE, pointer: nil)
        transfers -= 1
        lastUse = .now()
    }

    /// Notes the connection that a finished transfer has left open.
    func noteIdleSocket(of handle: CurlHandle) {
        let socket = flux_curl_kept_socket(handle.pointer)
        if socket >= 0 { idleSockets[handle.number(CURLINFO_LOCAL_PORT)] = socket }
    }

    /// Whether the server has sent something on an idle connection. libcurl 7 would take it for the response to the next request.
    func hasUnaskedInput(port: Int) -> Bool {
        guard let socket = idleSockets.removeValue(forKey: port) else { return false }
        var entry = pollfd(fd: socket, events: Int16(POLLIN), revents: 0)
        return poll(&entry, 1, 0) > 0
    }
}
