/// How long a push waits, in seconds.
enum PushTiming {
    /// The time in which somebody who has the channel open is known to have read it.
    static let grace: Int64 = 2
    /// With the queue's own delay, a held push leaves within two minutes.
    static let longestHold: Int64 = 117
    /// The pauses after failures.
    static let pauses: [Int64] = [2, 5, 15, 30, 60, 120, 120, 120, 180, 240]

    /// The time until a waiting push is checked again. It grows with the audience, so the checks per second do not.
    static func recheck(audience: Int) -> Int64 { min(max(1, Int64(audience) / 50), 60) }

    /// How long to hold news of this age; nil to send them now.
    static func hold(age: Int64, isActiveElsewhere: Bool, audience: Int) -> Int64? {
        // An id may be ahead of the clock.
        guard abs(age) < (isActiveElsewhere ? longestHold : grace) else { return nil }
        return min(recheck(audience: audience), longestHold - age)
    }

    /// The pause after a failure; nil to give up, which a DM never does.
    static func retry(earlierFailures: Int, isDirect: Bool) -> Int64? {
        earlierFailures < pauses.count ? pauses[earlierFailures] : isDirect ? pauses.last : nil
    }
}
