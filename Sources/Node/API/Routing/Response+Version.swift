import FluxCore
import HTTPTypes
import Hummingbird
import NIOCore

extension Response {
    /// Rewrites the response for a client of version 6 or 7.
    mutating func downgrade(to version: APIVersion, for request: HTTPRequest) {
        guard version.hasOlderObjects else { return }
        if status.code == 429, let seconds = headers[.retryAfter].flatMap(Double.init) {
            headers[.retryAfter] = String(APIVersion.milliseconds(seconds))
        }
        if request.headerFields[.rateLimitPrecision] != "millisecond" {
            for name in [HTTPField.Name.rateLimitReset, .rateLimitResetAfter] {
                headers[name] = headers[name].flatMap(Double.init).map { String(Int($0.rounded(.up))) }
            }
        }
        guard headers[.contentType] == "application/json" else { return }
        // A piece is the whole body, or one element of a streamed list with the comma before it.
        body = body.map { piece in
            let comma = piece.readableBytesView.prefix { $0 == UInt8(ascii: ",") }
            return ByteBuffer(bytes: comma + version.downgraded(Array(piece.readableBytesView.dropFirst(comma.count))))
        }
    }
}
