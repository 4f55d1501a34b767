/// Somebody who can connect, as `flux admin provision` tells it.
struct Person: Sendable, Equatable {
    let id: UInt64
    let name: String
    /// Ends after a while; a new one may take its place.
    var token: String
    /// The text channels of their guilds, and DMs that a run has opened.
    var channels: [UInt64]
    var guilds: [UInt64] = []
}
