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
            return [Finding("address", .ok, "\(origin) points to this server")] + (await forwarding()) + [
                await webSocket(), await upload(bytes: limit ?? configuration.limits.attachmentBytes),
            ]
        } catch {
            return [Finding("address", .problem, "\(origin): \(error)", remedy: remedy)]
        }
    }

    /// Asks the node how it sees this machine. It takes a connection of its own, whose addresses are a part of the evidence.
    private func forwarding() async -> [Finding] {
        let fields: HTTPHeaders = ["X-Forwarded-For": ForwardingProbe.claimedAddress]
        let probe: ForwardingProbe? = await exchange(.GET, ProxyRoute.path, fields, within: .seconds(10)) {
            head, next in
            var body: [UInt8] = []
            while body.count < 4_096, let bytes = try await next() { body += bytes.readableBytesView }
            return ForwardingProbe(answer: try JSON.parse(body), source: head.ends.own, target: head.ends.peer)
        }
        guard let probe else {
            return [Finding("proxy", .warning, "\(ProxyRoute.path) gave no answer", remedy: "Run the doctor again.")]
        }
        let endsTLS = origin.hasPrefix("https") && !configuration.tls.isEnabled
        return probe.finding(trusting: configuration.trustedProxies, proxyEndsTLS: endsTLS).map { [$0] } ?? []
    }

    private func webSocket() async -> Finding {
        let fields: HTTPHeaders = [
            "Upgrade": "websocket", "Connection": "Upgrade", "Sec-WebSocket-Version": "13",
            "Sec-WebSocket-Key": "Zmx1eCBkb2N0b3IgdGVzdA==",
        ]
        let opens =
            await exchange(.GET, "/?v=10&encoding=json", fields, within: .seconds(10)) { head, _ in head.status } == 101
        return Finding(
            "websocket", opens ? .ok : .problem, opens ? "opens" : "does not open",
            remedy: "Make the proxy use HTTP/1.1 to the node and forward the Upgrade and Connection headers.")
    }

    /// Announces an upload and sends none of it. A proxy with a smaller limit refuses at once; others may wait for the body.
    private func upload(bytes: Int) async -> Finding {
        let status = await exchange(.POST, ProxyRoute.path, [:], body: .streamed(bytes), within: .seconds(2)) {
            head, _ in head.status
        }
        let isRefused = status == 413
        return Finding(
            "upload", isRefused ? .problem : .ok,
            "a request body of \(ByteSize.text(bytes)) is \(isRefused ? "rejected" : "not rejected")",
            remedy: "Remove the proxy's limit on request bodies (nginx: client_max_body_size 0).")
    }

    private func get(_ path: String) async throws -> JSON {
        guard let address = WebAddress(origin + path) else { throw CommandFailure(.configuration, "no valid address") }
        let response = try await OutgoingHTTP().send(OutgoingRequest(.GET, address, chosenBy: .operator))
        guard response.status == 200 else {
            throw CommandFailure(.unavailable, "\(path) returns status \(response.status)")
        }
        return (try? JSON.parse(response.body)) ?? .null
    }

    /// Sends only the head of a request. Nil if no answer comes, or `read` fails.
    /// - Parameter read: gets the answer's head, and a function that gives the next piece of its body.
    private func exchange<Value>(
        _ method: HTTPMethod, _ path: String, _ fields: HTTPHeaders, body: HTTPTransfer.Request.Body = .bytes([]),
        within limit: TimeAmount, read: (HTTPTransfer.Head, () async throws -> ByteBuffer?) async throws -> Value
    ) async -> Value? {
        guard let address = WebAddress(origin + path) else { return nil }
        let transfer = CurlClient(group: .singletonMultiThreadedEventLoopGroup).start(
            HTTPTransfer.Request(method, address, headers: fields, body: body, connection: .new))
        defer { transfer.cancel() }
        let deadline = NIODeadline.now() + limit
        return try? await read(transfer.head(until: deadline)) { try await transfer.next(until: deadline) }
    }
}
