import FluxConfiguration
import FluxCore
import FluxOutgoing
import FluxRuntime
import FluxSecurity
import NIOCore
import NIOHTTP1
import NIOPosix

/// Tries a server's public address as a client would: name, certificate, proxy, WebSocket and the size of uploads.
struct AddressCheck {
    /// An address reserved for documentation, which no real client has.
    private static let claimedAddress = "192.0.2.1"

    let origin: String
    let cluster: ClusterID
    let configuration: NodeConfiguration

    func run() async -> [Finding] {
        let remedy =
            "Check the name's DNS record and certificate, the firewall, and that the proxy forwards to \(configuration.listen)."
        do {
            let arrival = try await get(ProxyRoute.path)
            guard arrival["server"]?.stringValue == ProxyRoute.mark(of: cluster) else {
                return [Finding("address", .problem, "\(origin) points to another server", remedy: remedy)]
            }
            let limit = try await get("/api/v10/gateway")["limits"]?["attachment_size"]?.intValue
            return [Finding("address", .ok, "\(origin) points to this server")] + forwarding(arrival) + [
                await webSocket(), await upload(bytes: limit ?? configuration.limits.attachmentBytes),
            ]
        } catch {
            return [Finding("address", .problem, "\(origin): \(error)", remedy: remedy)]
        }
    }

    /// Judges the proxy by the address that the node saw for this machine.
    private func forwarding(_ arrival: JSON) -> [Finding] {
        let client = arrival["client"]?.stringValue ?? ""
        let target = try? SocketAddress.makeAddressResolvingHost(WebAddress(origin)?.host ?? "", port: 0)
        let isLocal = ClientAddress(target).isLoopback
        if client == Self.claimedAddress {
            // A proxy that appends to the field is sound, and looks the same from its own machine.
            return [
                Finding(
                    "proxy", isLocal ? .warning : .problem, "it forwards an address that the client can spoof",
                    remedy: "Make it set X-Forwarded-For to the client's address (nginx: $remote_addr).")
            ]
        }
        let trustsAny = !configuration.trustedProxies.isEmpty
        let endsTLS = origin.hasPrefix("https") && !configuration.tls.isEnabled
        if endsTLS && !trustsAny || !isLocal && ClientAddress(client)?.isLoopback == true {
            return [
                Finding(
                    "proxy", .problem, "rate limits and bans see \(client) for all clients",
                    remedy: "Add \(client) to trusted_proxies, and make the proxy set X-Forwarded-For.")
            ]
        }
        return trustsAny ? [Finding("proxy", .ok, "this machine is seen as \(client)")] : []
    }

    private func webSocket() async -> Finding {
        let fields: HTTPHeaders = [
            "Upgrade": "websocket", "Connection": "Upgrade", "Sec-WebSocket-Version": "13",
            "Sec-WebSocket-Key": "Zmx1eCBkb2N0b3IgdGVzdA==",
        ]
        let opens = await status(.GET, "/?v=10&encoding=json", fields, within: .seconds(10)) == .switchingProtocols
        return Finding(
            "websocket", opens ? .ok : .problem, opens ? "opens" : "does not open",
            remedy: "Make the proxy use HTTP/1.1 to the node and forward the Upgrade and Connection headers.")
    }

    /// Announces an upload and sends none of it. A proxy with a smaller limit refuses at once; others may wait for the body.
    private func upload(bytes: Int) async -> Finding {
        let isRefused =
            await status(.POST, ProxyRoute.path, ["Content-Length": "\(bytes)"], within: .seconds(2))
            == .payloadTooLarge
        return Finding(
            "upload", isRefused ? .problem : .ok,
            "a request body of \(ByteSize.text(bytes)) is \(isRefused ? "rejected" : "not rejected")",
            remedy: "Remove the proxy's limit on request bodies (nginx: client_max_body_size 0).")
    }

    private func get(_ path: String) async throws -> JSON {
        guard let address = WebAddress(origin + path) else { throw CommandFailure(.configuration, "no valid address") }
        let response = try await OutgoingHTTP().send(
            OutgoingRequest(.GET, address, headers: [("X-Forwarded-For", Self.claimedAddress)], chosenBy: .operator))
        guard response.status == 200 else {
            throw CommandFailure(.unavailable, "\(path) returns status \(response.status)")
        }
        return (try? JSON.parse(response.body)) ?? .null
    }

    /// Sends only the head of a request. Nil if no answer comes.
    private func status(
        _ method: HTTPMethod, _ path: String, _ fields: HTTPHeaders, within limit: Duration
    ) async -> HTTPResponseStatus? {
        guard let address = WebAddress(origin),
            let connection = try? await ClientConnection.open(
                host: address.host, port: address.port,
                tls: address.isSecure ? TLSContext(TLSConfiguration(role: .client(authoritiesPEM: nil))) : nil,
                group: .singletonMultiThreadedEventLoopGroup)
        else { return nil }
        let closing = Task {
            try? await Task.sleep(for: limit)
            connection.close()
        }
        defer { closing.cancel() }
        var head = HTTPRequestHead(version: .http1_1, method: method, uri: path, headers: fields)
        head.headers.add(name: "Host", value: address.hostField)
        try? await connection.send(.head(head))
        guard case .head(let answer)? = try? await connection.next() else { return nil }
        return answer.status
    }
}
