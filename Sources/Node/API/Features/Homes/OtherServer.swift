import FluxCore
import FluxOutgoing
import FluxSecurity

/// Another Flux server, which a person has named. Nothing that it answers can be trusted.
struct OtherServer: Sendable {
    /// As browsers write it.
    let origin: String

    /// The server of an origin that has been checked before.
    init(origin: String) { self.origin = origin }

    /// Reads a host name or any address of a server. Nil for this server, and for one without TLS if this one has it.
    init?(named text: String, from own: PublicOrigin) {
        guard text.utf8.count <= 2_048 else { return nil }
        let name = text.withoutSpaceAround
        let scheme = name.contains("://") ? "" : own.isSecure ? "https://" : "http://"
        guard let address = WebAddress(scheme + name), address.isSecure || !own.isSecure, address.origin != own.text
        else { return nil }
        origin = address.origin
    }

    /// Also reads what people type for their home: `ada@host`, and `http://` where it must be `https://`.
    init?(typed text: String, from own: PublicOrigin) {
        guard text.utf8.count <= 2_048 else { return nil }
        var name = text.withoutSpaceAround[...]
        if let sign = name.prefix(while: { $0 != "/" }).lastIndex(of: "@") { name = name[sign...].dropFirst() }
        if name.lowercased().hasPrefix("http://") { name = name.dropFirst(7) }
        self.init(named: String(name), from: own)
    }

    /// Calls one of its routes; with a body, by POST. Nil without a response of 200 in JSON.
    func call(
        _ path: String, _ body: JSON? = nil, over http: OutgoingHTTP, timeLimit: Duration = .seconds(10),
        sizeLimit: Int = 16 << 10, isQuery: Bool = false
    ) async throws(OutgoingError) -> JSON? {
        guard let address = WebAddress(origin + "/api/v10" + path) else { return nil }
        var request = OutgoingRequest(
            body == nil ? .GET : .POST, address, headers: [("Content-Type", "application/json")],
            body: body?.encoded() ?? [], chosenBy: .user, timeLimit: timeLimit, sizeLimit: sizeLimit)
        request.isIdempotent = isQuery
        let response = try await http.send(request)
        guard response.status == 200 else { return nil }
        var limits = JSONLimits.request
        (limits.bytes, limits.values) = (sizeLimit, sizeLimit / 8)
        return try? JSON.parse(input: response.body, limits: limits)
    }
}
