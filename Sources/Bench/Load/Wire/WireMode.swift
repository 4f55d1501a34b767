/// The wire format that a gateway connection requests from the server (protocol 7.2, 10.4).
struct WireMode: Sendable, Equatable {
    /// Many payloads a frame.
    var isBatched = false
    /// One zlib stream for the connection.
    var isCompressed = false

    /// One of the four, by turns.
    init(number: Int) {
        isBatched = number & 1 != 0
        isCompressed = number & 2 != 0
    }

    init(isBatched: Bool = false, isCompressed: Bool = false) {
        self.isBatched = isBatched
        self.isCompressed = isCompressed
    }

    var query: String { (isBatched ? "&batch=1" : "") + (isCompressed ? "&compress=zlib-stream" : "") }
}
