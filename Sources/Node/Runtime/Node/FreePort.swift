import FluxConfiguration
import Glibc
import NIOCore
import NIOPosix

extension Endpoint {
    /// `[::]` serves both families. On a system without IPv6 it stands for `0.0.0.0`.
    package var bindable: Endpoint {
        guard host == "::" else { return self }
        let probe = socket(AF_INET6, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard probe >= 0 else { return Endpoint(host: "0.0.0.0", port: port) }
        close(probe)
        return self
    }

    /// The same endpoint with a port that is free now, where the port is 0: links and the gateway's address carry the
    /// port, so it has to be known before the server is made.
    /// - Parameter name: what the endpoint is called in the configuration, for the failure.
    func withPort(of name: String, on group: any EventLoopGroup) async throws(CommandFailure) -> Endpoint {
        let host = bindable.host
        guard port == 0 else { return Endpoint(host: host, port: port) }
        do {
            let channel = try await ServerBootstrap(group: group).bind(host: host, port: 0).get()
            let port = channel.localAddress?.port ?? 0
            try await channel.close()
            return Endpoint(host: host, port: port)
        } catch {
            throw CommandFailure(listeningOn: "\(name) \(self)", error)
        }
    }
}

extension CommandFailure {
    /// An address that cannot be listened on, in the system's words and without those of the library.
    /// - Parameter name: the key of the configuration and its value.
    init(listeningOn name: String, _ error: any Error) {
        let reason = (error as? IOError).map { String(cString: strerror($0.errnoCode)) } ?? "\(error)"
        self.init(.unavailable, "\(name): cannot listen: \(reason)")
    }
}
