/// The wire format that a gateway connection requests from the server (protocol 7.2, 10.4).
struct WireMode: Sendable, Equatable {
    /// Many payloads a frame.
    var isBatched = false
    /// One zlib stream for the connection.
    var isCompressed = false
    /// Large messages are compressed one by one (permessage-deflate), as for a browser. The server grants that only with batches.
    var offersDeflate = false
    /// As the web client: permessage-deflate, and the server's facts in HELLO.
    var isBrowser = false

    /// One of the four, by turns.
    init(number: Int) {
        isBatched = number & 1 != 0
        isCompressed = number & 2 != 0
    }

    init(isBatched: Bool = false, isCompressed: Bool = false, offersDeflate: Bool = false, isBrowser: Bool = false) {
        self.isBrowser = isBrowser
        self.offersDeflate = offersDeflate || isBrowser
        self.isBatched = isBatched || self.offersDeflate
        self.isCompressed = isCompressed
    }

    var query: String {
        (isBatched ? "&batch=1" : "") + (isCompressed ? "&compress=zlib-stream" : "") + (isBrowser ? "&server=1" : "")
    }
}
