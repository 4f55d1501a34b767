import FluxCore

/// What the web client keeps between its connections (protocol 10.10).
struct BrowserState {
    var ready: HeldParts
    var memberList: HeldParts
    var authors: HeldParts
    /// Whether the node is from before protocol 10.10. It serves a client of that time, which fetches everything again.
    var isOlder = false
    /// The catch-up that went with IDENTIFY.
    var earlyRequest: JSON?
    /// A browser shares its HTTP connection with nobody, so a return has to make a new one.
    var http: RESTClient?

    init(seed: UInt64) {
        ready = HeldParts(seed: seed, keepsContent: true)
        memberList = HeldParts(seed: seed, keepsContent: false)
        authors = HeldParts(seed: seed, keepsContent: false)
    }
}
