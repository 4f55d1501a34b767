/// How sends travel.
enum SendRoute: String, Sendable, CaseIterable {
    /// Op 100 over the session's socket (protocol 10.2).
    case gateway
    /// `POST /channels/{c}/messages` with the nonce enforced.
    case rest

    var other: SendRoute { self == .gateway ? .rest : .gateway }
}

/// How a run's clients behave.
struct LoadSettings: Sendable {
    /// The nodes; each session begins at one and comes back to any.
    var targets: [Target]
    var dialler = Dialler()
    /// Event loops that share the sessions out among them.
    var loops = 2
    /// Many payloads a frame (protocol 10.4).
    var isBatched = false
    /// Sessions ask for compression as browsers do, which needs batches too.
    var offersDeflate = false
    /// Each session asks for another of the four ways to be written to, by turns.
    var mixesModes = false
    var route = SendRoute.gateway
    /// Characters of a message's text.
    var textSize = 100
    /// How many messages a sender sends in a row, without waiting for answers.
    var burst = 1
    /// What people do besides sending; nil for nothing.
    var activity: Activity?
    /// Sessions ask for lazy members (protocol 10.6).
    var hasLazyMembers = false
    /// Sessions open and come back with the requests of the web client.
    var isBrowser = false
    /// Whether clients reconnect after a mark without waiting for each other, as browsers do.
    var returnsAtOnce = false
    /// Refused and unanswered sends are repeated under their nonce until they are acknowledged.
    var repeats = false
    /// Ended connections are part of what is tried, and no violation.
    var expectsFaults = false
    /// But only those with nodes to which a mark says that something is done.
    var expectsFaultsWhereMarked = false
    /// New access tokens come before the old ones end.
    var renewsTokens = false
    /// Connections a second, of all loops, and how many may be in flight.
    var connectRate = 500.0
    var connectWidth = 64
    /// Seconds between heartbeats where shorter than what the server asks for; a beat that stays unanswered until the next one
    /// ends the connection.
    var heartbeat = 41.25
    /// REST connections of each loop to each node, and the seconds an answer may take.
    var restWidth = 32
    var restSeconds = 15
    /// How long a connection may take from the first packet to READY.
    var openingSeconds = 20.0

    /// A send without an answer on a living connection is repeated after so long.
    static let repeatSeconds = 15.0
    /// Sends of one session that are answered within this time stand in the order in which they were made. What takes longer a
    /// node may have withdrawn, and the word of it been lost with a connection: then the repeat comes behind later ones.
    static let orderSeconds = 20.0
    /// A nonce is remembered for ten minutes; a send is not repeated when it is older than this.
    static let timeoutSeconds = 540.0
}
