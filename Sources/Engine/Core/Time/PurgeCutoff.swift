/// The time by which things are deleted: the lowest time of the node's last 24 running hours, carried forward by the monotonic clock.
///
/// It is never later than the time, and follows a jump forwards only a day later. So a wrong clock that is corrected within a day
/// deletes nothing. Downtime looks the same, and delays deletions in the same way.
///
/// `monotonic` is in microseconds, by a clock that nobody can set.
///
/// The cutoff is saved every hour and at a stop, so a crash delays deletions by up to an hour more.
package struct PurgeCutoff: Sendable, Equatable {
    /// A smaller jump is followed at once, so that a restart delays nothing. In microseconds.
    package static let tolerance: Int64 = 5 * 60 * 1_000_000
    private static let hour: Int64 = 3_600 * 1_000_000
    /// A whole day, and the current hour.
    private static let hourCount = 25

    /// What outlasts a restart. The times are microseconds since 1970, carried forward to the moment of saving.
    package struct Saved: Codable, Sendable, Equatable {
        var hours: [ClosedRange<Int64>]
        var hourAge: Int64
        var confirmed: Int64?

        /// Whether it can be resumed. A file may hold anything.
        package var isValid: Bool {
            let times = hours.flatMap { [$0.lowerBound, $0.upperBound] } + [hourAge, confirmed ?? 0]
            return (1...hourCount).contains(hours.count) && times.allSatisfy { $0.magnitude < 1 << 60 }
        }
    }

    // All times are offsets from the monotonic clock.

    /// The range of the times of each running hour, oldest first. Never empty.
    private var hours: [ClosedRange<Int64>]
    private var hourBegan: Int64
    private var latest: Int64
    private var confirmed: Int64?

    /// - Parameter known: a time that has certainly passed.
    package init(known: Timestamp, at monotonic: Int64) {
        self.init(Saved(hours: [known.microseconds...known.microseconds], hourAge: 0), at: monotonic)
    }

    /// Goes on as if no time had passed since the save.
    package init(_ saved: Saved, at monotonic: Int64) {
        hours = saved.hours.map { $0.lowerBound - monotonic...$0.upperBound - monotonic }
        hourBegan = monotonic - saved.hourAge
        latest = hours.map(\.lowerBound).min() ?? 0
        confirmed = saved.confirmed.map { $0 - monotonic }
    }

    package func saved(at monotonic: Int64) -> Saved {
        Saved(
            hours: hours.map { $0.lowerBound + monotonic...$0.upperBound + monotonic }, hourAge: monotonic - hourBegan,
            confirmed: confirmed.map { $0 + monotonic })
    }

    package mutating func observe(_ time: Timestamp, at monotonic: Int64) {
        latest = time.microseconds - monotonic
        guard monotonic - hourBegan >= Self.hour else {
            let current = hours.removeLast()
            return hours.append(min(current.lowerBound, latest)...max(current.upperBound, latest))
        }
        hours = hours.suffix(Self.hourCount - 1) + [latest...latest]
        hourBegan = monotonic
        if hours.count == Self.hourCount { confirmed = range.nearest(to: confirmed ?? range.lowerBound) }
    }

    /// What has expired by this time may be deleted.
    package func time(at monotonic: Int64) -> Timestamp {
        let lowest = range.lowerBound
        return Timestamp(microseconds: monotonic + (latest - lowest <= Self.tolerance ? latest : lowest))
    }

    /// If the time has gone back within the last day, from one that had lasted for a day: that time, carried forward.
    /// Ids keep to it, because ids that look old would be deleted early once the clock is corrected.
    package func timeBeforeStepBack(at monotonic: Int64) -> Timestamp? {
        guard let confirmed, confirmed - latest > Self.tolerance else { return nil }
        return Timestamp(microseconds: monotonic + confirmed)
    }

    private var range: ClosedRange<Int64> {
        hours.reduce(latest...latest) { min($0.lowerBound, $1.lowerBound)...max($0.upperBound, $1.upperBound) }
    }
}
