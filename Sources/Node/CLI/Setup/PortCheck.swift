import FluxConfiguration
import FluxRuntime
import Foundation
import NIOCore
import NIOPosix

/// Tries a node's ports before its configuration is written.
struct PortCheck {
    let installation: Installation
    /// Otherwise another user may start the node later, with other rights and addresses, and only a port in use counts.
    let startsNode: Bool

    /// The `errno` of an attempt to listen; nil if that worked.
    static func failure(at endpoint: Endpoint) async -> Int32? {
        do {
            try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
                .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
                .bind(host: endpoint.bindable.host, port: endpoint.port).get().close()
            return nil
        } catch {
            return (error as? IOError)?.errnoCode ?? EADDRNOTAVAIL
        }
    }

    /// - Parameter alternative: what the operator can do instead of freeing the port.
    func require(_ endpoint: Endpoint, or alternative: String) async throws(CommandFailure) {
        // A running node holds its own ports.
        guard installation.card == nil, let code = await Self.failure(at: endpoint), startsNode || code == EADDRINUSE
        else { return }
        let port = endpoint.port
        let text =
            switch code {
            case EADDRINUSE: "port \(port) is in use; stop the program that `ss -ltnp sport = :\(port)` shows"
            case EACCES: "this user may not listen on port \(port); run setup as root"
            default: "cannot listen on \(endpoint) (\(String(cString: strerror(code)))); use an address of this machine"
            }
        throw CommandFailure(.unavailable, "\(text), or \(alternative)")
    }
}
