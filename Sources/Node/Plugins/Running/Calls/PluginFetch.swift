import FluxCore
import FluxOutgoing
import HTTPTypes
import NIOHTTP1

/// A plugin's request to another server.
struct PluginFetch {
    /// The connection's own headers.
    private static let reservedHeaders: Set = [
        "host", "content-length", "transfer-encoding", "connection", "upgrade", "expect", "te", "accept-encoding",
    ]

    /// Nil if the URL is malformed. That is no error of the plugin, because URLs often come from its settings.
    private(set) var address: WebAddress?
    private(set) var method: HTTPMethod
    private(set) var headers: [(String, String)] = []
    private(set) var body: [UInt8]

    init(_ arguments: CallArguments) throws(CallFailure) {
        address = WebAddress(try arguments.text("url", bytes: PluginLimits.addressBytes))
        method = HTTPMethod(rawValue: try arguments.text("method", or: "GET").uppercased())
        guard [.GET, .HEAD, .POST, .PUT, .PATCH, .DELETE].contains(method) else {
            throw CallFailure("method must be GET, HEAD, POST, PUT, PATCH or DELETE")
        }
        body = Array(try arguments.text("body", or: "", bytes: PluginLimits.writtenBytes).utf8)
        for header in arguments["headers"]?.objectValue?.members ?? [] {
            guard let name = HTTPField.Name(header.key), !Self.reservedHeaders.contains(name.canonicalName),
                let value = header.value.stringValue, HTTPField.isValidValue(value)
            else { throw CallFailure("the header \(header.key.prefix(50)) cannot be sent with this value") }
            headers.append((header.key, value))
        }
    }

    var isWrite: Bool { method != .GET && method != .HEAD }

    /// The request that a response redirects to.
    func redirected(status: Int, to location: String?) -> PluginFetch? {
        guard [301, 302, 303, 307, 308].contains(status), let location else { return nil }
        var next = self
        next.address = address?.resolving(location)
        // They may hold a key.
        if next.address?.origin != address?.origin { next.headers = [] }
        if isWrite, status < 307 { (next.method, next.body) = (.GET, []) }
        return next
    }

    /// The result of the call: `{status, headers, body}` or `{error}`.
    func send(for manifest: PluginManifest, _ services: PluginServices) async -> JSON {
        func failure(_ reason: String) -> JSON { ["error": .string(reason)] }
        let deadline = ContinuousClock.now + PluginLimits.fetchTime
        var fetch = self
        for _ in 0...PluginLimits.redirects {
            guard let address = fetch.address else { return failure("The address is not an http or https URL.") }
            guard manifest.allows(host: address.host) else {
                return failure("The host \(address.host) is not among the plugin's hosts.")
            }
            // A message that is sent through a webhook would trigger plugins.
            if fetch.isWrite, address.origin == services.publicOrigin {
                return failure("A plugin cannot write to its own server with a fetch.")
            }
            do {
                let response = try await services.outgoing.send(
                    OutgoingRequest(
                        fetch.method, address, headers: fetch.headers + [("Accept-Encoding", "identity")],
                        body: fetch.body,
                        chosenBy: .user, timeLimit: max(.zero, deadline - .now), sizeLimit: PluginLimits.responseBytes))
                if let next = fetch.redirected(status: response.status, to: response.headers.first(name: "Location")) {
                    fetch = next
                    continue
                }
                let headers = response.headers.map { JSONObject.Member(key: $0.lowercased(), value: .string($1)) }
                let text = JSON.string(try response.text(atMost: PluginLimits.responseBytes))
                // Escapes must not take it beyond what a worker accepts, or a foreign server could have the plugin paused.
                guard text.encoded().count <= PluginLimits.responseBytes * 3 / 2 else {
                    return failure(OutgoingError.tooLarge(PluginLimits.responseBytes).description)
                }
                return ["status": JSON(response.status), "headers": .object(JSONObject(headers)), "body": text]
            } catch {
                return failure(error.description)
            }
        }
        return failure("There are more than \(PluginLimits.redirects) redirects.")
    }
}
