/// Decides how many of the clients that have lost their session may open a new one on a loop. A value without I/O; times are in
/// milliseconds.
///
/// - As many openings may be unfinished as the loop has finished in the last 3 s, between 64 and 1,024. They finish in
///   time (`ClientTimeout`) even if the rate falls to a tenth.
/// - Only 16 may be while a guild loads, or the loop lags by half a second, because openings would delay the messages
///   of everybody who is still connected.
/// - One client a second is always admitted, so that new clients do not keep returning ones out.
///
/// A session may have moved away before its node died. So before it builds a whole READY, the loop asks the user's
/// actor where the session is. It runs 128 such lookups at a time, and skips one if 128 clients are queued or it cannot
/// begin within 3 s.
package struct ReturnAdmission {
    private let places: Int
    /// Admitted clients that have not identified yet.
    private var expected = 0
    /// About how many openings have finished within `ClientTimeout.backlog`.
    private var finished = 0
    private var lag: UInt64 = 0
    private var lastTick: UInt64 = 0
    private var sinceTick = (admitted: 0, identified: 0)

    /// - Parameter places: how many sessions the loop opens at a time.
    package init(places: Int) { self.places = places }

    /// How many of the `waiting` clients may begin now, beside the loop's `unfinished` openings.
    package mutating func admit(of waiting: Int, unfinished: Int, isGuildLoading: Bool) -> Int {
        let limit = isGuildLoading || lag > ClientTimeout.lag ? places / 16 : min(max(finished, places / 4), places * 4)
        let count = min(waiting, max(limit - unfinished - expected, sinceTick.admitted == 0 ? 1 : 0))
        expected += count
        sinceTick.admitted += count
        return count
    }

    package mutating func identified() {
        expected = max(0, expected - 1)
        sinceTick.identified += 1
    }

    package mutating func opened() { finished += 1 }

    /// Once a second, with how long work has waited on the loop.
    package mutating func tick(lag measured: UInt64, at now: UInt64) {
        lag = max(measured, lag / 2)
        finished = finished * Int(ClientTimeout.backlog) / Int(ClientTimeout.backlog + now - lastTick)
        // Some clients never identify.
        expected = sinceTick.identified == 0 ? 0 : expected * 3 / 4
        (sinceTick, lastTick) = ((0, 0), now)
    }
}
