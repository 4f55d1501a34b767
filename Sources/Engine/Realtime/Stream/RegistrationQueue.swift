import DequeModule

/// Paces the relays that turn to their owners again. A node's death sends thousands at once, and each makes its new owner read
/// Postgres: unpaced, they hold up every delivery on both nodes. A value without I/O; a stream waits in it at most once.
struct RegistrationQueue {
    /// The state of a stream whose turn has come.
    enum Prospect {
        case reachable
        /// Its owner cannot be reached. It waits for `retry` without taking a place.
        case unreachable
        /// Its relay is gone, or has its answer.
        case settled
    }

    /// A guild takes longer to load than a user.
    private static let placesOfAGuild = 2

    /// How many users' streams are asked for at a time.
    let places: Int
    /// How long an unanswered question keeps its place, in milliseconds. An owner that hangs must not hold up the others.
    let timeout: UInt64

    private var holdsUsers = false
    private var heldSince: UInt64?
    private var guilds: Deque<StreamKey> = []
    private var users: Deque<StreamKey> = []
    private var queued: Set<StreamKey> = []
    private var parked: Set<StreamKey> = []
    private var askedAt: [StreamKey: UInt64] = [:]

    init(places: Int, timeout: UInt64) {
        self.places = places
        self.timeout = timeout
    }

    /// Whether a stream still waits, so that `retry` has to be called.
    var hasWaiting: Bool { !queued.isEmpty || !parked.isEmpty }

    private var takenPlaces: Int { askedAt.keys.reduce(0) { $0 + ($1.kind == .guild ? Self.placesOfAGuild : 1) } }

    mutating func enqueue(_ key: StreamKey) {
        parked.remove(key)
        guard queued.insert(key).inserted else { return }
        switch key.kind {
        case .guild: guilds.append(key)
        case .user: users.append(key)
        }
    }

    /// While it is wanted, only guilds get their turn. A guild that never loads holds the waiting users once, for a limited time.
    mutating func holdUsers(_ isWanted: Bool, at now: UInt64) {
        heldSince = users.isEmpty ? nil : heldSince ?? (isWanted ? now : nil)
        holdsUsers = isWanted && now <= (heldSince ?? now) + ClientTimeout.total
    }

    /// Returns the stream to ask for, if there is one and a place for it. Guilds go first, because they carry the messages.
    mutating func next(at now: UInt64, _ prospect: (StreamKey) -> Prospect) -> StreamKey? {
        while takenPlaces < places, let key = guilds.popFirst() ?? (holdsUsers ? nil : users.popFirst()) {
            queued.remove(key)
            switch prospect(key) {
            case .settled: break
            case .unreachable: parked.insert(key)
            case .reachable:
                askedAt[key] = now
                return key
            }
        }
        return nil
    }

    mutating func finished(_ key: StreamKey) { askedAt[key] = nil }

    /// Frees the places of old questions, and queues the streams whose owners could not be reached.
    mutating func retry(at now: UInt64) {
        askedAt = askedAt.filter { now < $0.value + timeout }
        for key in exchange(&parked, with: []) { enqueue(key) }
    }
}
