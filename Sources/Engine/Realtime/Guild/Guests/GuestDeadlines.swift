import FluxCore

/// When each guest who may be offline is to be checked. A value without I/O; times are a monotonic clock's milliseconds.
///
/// Each piece of news restarts or ends a guest's deadline, so the answer to a check counts only while its deadline is still the same.
struct GuestDeadlines {
    /// How long a guest may be without a session.
    let grace: UInt64
    private var deadlines: [UserID: UInt64] = [:]

    init(grace: UInt64) { self.grace = grace }

    var next: UInt64? { deadlines.values.min() }

    mutating func restart(_ userIDs: some Sequence<UserID>, at now: UInt64) {
        for id in userIDs { deadlines[id] = now + grace }
    }

    mutating func end(_ userID: UserID) { deadlines[userID] = nil }

    func due(at now: UInt64, limit: Int) -> [UserID] { Array(deadlines.filter { $0.value <= now }.keys.prefix(limit)) }

    /// False once there has been news of the guest since they were `due` at that time.
    func isStillDue(_ userID: UserID, since checked: UInt64) -> Bool {
        deadlines[userID].map { $0 <= checked } ?? false
    }
}
