import FluxCluster
import FluxCore

/// What `LoopSessions`, `LoopArrivals` and `LoopDepartures` need of their loop: a `RealtimeLoop` in production, a loop on virtual time
/// in the simulator.
///
/// Everything, completions included, runs on the host's loop. Times are milliseconds of the node's clock.
package protocol SessionHost: AnyObject, SendableMetatype {
    associatedtype Session: HostedSession where Session.Host == Self

    var index: Int { get }
    var sessions: LoopSessions<Self> { get }
    var arrivals: LoopArrivals<Self> { get }
    var departures: LoopDepartures<Self> { get }
    var registry: SubscriptionRegistry { get }
    var relays: RelayHub { get }
    var nodeID: NodeID { get }
    var now: UInt64 { get }
    var limits: SessionLimits { get }
    var directory: SessionDirectory { get }
    /// Whether the node takes no sessions.
    var isDraining: Bool { get }
    func random() -> UInt64
    func schedule(in milliseconds: Int64, _ work: @escaping () -> Void)
    /// Runs `body` later on a loop of the node, after all that this loop has sent there.
    func run(on loop: Int, _ body: @escaping @Sendable (Self) -> Void)

    // MARK: Other nodes

    func reaches(_ node: NodeID) -> Bool
    /// Whether the node's process has ended.
    func isOver(_ node: NodeID) -> Bool
    /// Whether it ended without handing its sessions on.
    func hasDied(_ node: NodeID) -> Bool
    /// Whether it runs, but is unfit while this node is ready.
    func isUnfit(_ node: NodeID) -> Bool
    /// - Returns: false if it could not be sent.
    @discardableResult func send(_ message: SessionMoveMessage, to peer: NodeID) -> Bool
    /// Asks the user's actor which node has the session; nil if there is no such session.
    func locate(_ key: SessionKey, of userID: UserID, _ completion: @escaping (Result<NodeID?, CallError>) -> Void)

    // MARK: Streams

    /// The loop that has the relays of a slot.
    func index(of slot: Slot) -> Int
    func subscribe(_ subscriber: any StreamSubscriber, to key: StreamKey) -> Subscription
    func unsubscribe(_ subscription: Subscription)
    /// Ends a subscription of any loop, after all that this loop's relays have sent there.
    func unsubscribe(_ subscription: Subscription, on loop: Int)
    /// Makes sure that every later event of a stream comes to this loop and, of a guild, that it counts the user's session here.
    /// - Parameter completion: gets the position after which that holds; nil if the stream's owner cannot be asked now.
    func follow(_ key: StreamKey, as userID: UserID, _ completion: @escaping (StreamPosition?) -> Void)
    /// Tells a guild to count one session less. Does nothing for other streams.
    func stopWatching(_ key: StreamKey, as userID: UserID)
    /// Calls back with true when this node's relays have delivered everything up to the heads, or with false at `end`.
    func whenHandedOver(_ heads: [StreamHead], before end: UInt64, _ completion: @escaping (Bool) -> Void)

    // MARK: Sessions

    var unfinishedOpenings: Int { get }
    var isGuildLoading: Bool { get }
    /// Makes a session that is expected from another node.
    func makeSession(_ key: SessionKey, _ description: SessionDescription) -> Session
    /// The session has come to this loop, or leaves it.
    func activate(_ session: Session)
    func deactivate(_ session: Session)
    func report(_ report: SessionLife.Report, of session: Session)
    /// Goes on with the client's requests for members.
    func answerMembers(of session: Session)
    /// Copies what only the host knows of a session that moves, such as its presence and its open requests.
    func save(_ session: Session, to state: inout SessionState)
    func restore(_ session: Session, from state: SessionState)
    /// Asks anew for what the session was waiting for when it was frozen.
    func reopenRequests(of session: Session, _ state: SessionState)
    func moveFailed(_ arrival: SessionArrival, resumable: Bool)
}

extension SessionHost {
    /// Handles a message of a move, on the loop that it names.
    package func receive(_ message: SessionMoveMessage, from peer: NodeID) {
        switch message {
        case .ask(let ticket, let key, let userID, let sequence):
            sessions.whenArrived(key) {
                self.departures.asked(for: key, by: userID, after: sequence, ticket, from: peer)
            }
        case .take(let ticket, let key, let heads):
            sessions.whenArrived(key) { self.departures.take(key, heads, ticket, from: peer) }
        case .settle(let ticket, let key): sessions.whenArrived(key) { self.departures.settle(key, ticket, from: peer) }
        case .offer(_, let key, let userID, let sequence): arrivals.offered(key, of: userID, after: sequence, by: peer)
        case .refused(let ticket, let refusal): arrivals.refused(ticket, refusal, by: peer)
        case .described(let ticket, let description): arrivals.described(ticket, description, by: peer)
        case .state(let ticket, let state): arrivals.frozen(ticket, state, by: peer)
        case .dispatches(let ticket, let dispatches): arrivals.received(ticket, dispatches.map(\.event), by: peer)
        case .settled(let ticket, let isYours): arrivals.settled(ticket, isYours: isYours, by: peer)
        case .answer, .confirm, .heard: assertionFailure("\(message) is for `SessionMoves`")
        }
    }
}
