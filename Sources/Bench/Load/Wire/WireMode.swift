/// The wire format that a gateway connection requests from the server (protocol 7.2, 10.4).
struct WireMode: Sendable, Equatable {
    /// Many payloads a frame.
    var isBatched = false
    /// One zlib stream for the connection.
    var isCompressed = false
    /// As the web client: batches, the server's facts in HELLO, and permessage-deflate.
    var isBrowser = false

    /// One of the four, by turns.
    init(number: Int) {
        isBatched = number & 1 != 0
        isCompressed = number & 2 != 0
    }

    init(isBatched: Bool = false, isCompressed: Bool = false, isBrowser: Bool = false) {
        self.isBrowser = isBrowser
        self.isBatched = isBatched || isBrowser
        self.isCompressed = isCompressed
    }

    var query: String {
        (isBatched ? "&batch=1" : "") + (isCompressed ? "&compress=zlib-stream" : "") + (isBrowser ? "&server=1" : "")
    }
}
