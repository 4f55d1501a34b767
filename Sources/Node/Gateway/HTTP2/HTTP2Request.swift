import NIOHTTP1

/// The meaning of a stream's head.
enum HTTP2Request: Equatable {
    case ordinary(HTTPRequestHead)
    /// A WebSocket to the gateway (RFC 8441).
    case webSocket(HTTPRequestHead)
    case refused(status: UInt)

    /// - Parameter fields: libnghttp2 has checked their characters, and that each pseudo-header stands once.
    init(_ fields: HTTP2Session.Fields) {
        func value(_ name: String) -> String? { fields.first { $0.name == name }?.value }
        guard let method = value(":method"), let path = value(":path") else {
            self = .refused(status: 400)
            return
        }
        var head = HTTPRequestHead(version: .http2, method: HTTPMethod(rawValue: method), uri: path)
        head.headers = HTTPHeaders(fields.filter { $0.name.utf8.first != UInt8(ascii: ":") })
        if let authority = value(":authority") { head.headers.replaceOrAdd(name: "host", value: authority) }
        // Browsers send each cookie as a field of its own (RFC 9113, 8.2.3).
        let cookies = head.headers["cookie"]
        if cookies.count > 1 { head.headers.replaceOrAdd(name: "cookie", value: cookies.joined(separator: "; ")) }

        if head.method != .CONNECT {
            self = .ordinary(head)
        } else if head.complaint == nil, value(":protocol")?.hasSameBytes(as: "websocket") == true,
            WebSocketHandshake.isGateway(path),
            value("sec-websocket-version") == WebSocketHandshake.version
        {
            self = .webSocket(head)
        } else {
            self = .refused(status: 400)
        }
    }
}

extension HTTPResponseHead {
    /// The fields as HTTP/2 wants them: in lower case, and without those about the connection (RFC 9113, 8.2).
    var http2Fields: HTTP2Session.Fields {
        headers.compactMap { name, value in
            switch name.lowercased() {
            case "connection", "keep-alive", "transfer-encoding", "upgrade": nil
            case let name: (name, value)
            }
        }
    }
}
