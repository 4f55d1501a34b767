/// A time zone as its offsets from UTC, in seconds. The first offset holds for all earlier time, and the last for all later time.
package struct ZoneOffsets: Sendable, Equatable {
    package struct Transition: Sendable, Equatable {
        package var at: Timestamp
        package var from: Int64
        package var to: Int64

        package init(at: Timestamp, from: Int64, to: Int64) { (self.at, self.from, self.to) = (at, from, to) }
    }

    package static let utc = ZoneOffsets(initial: 0, transitions: [])

    package let initial: Int64
    /// Earliest first.
    package let transitions: [Transition]

    package init(initial: Int64, transitions: [Transition]) {
        (self.initial, self.transitions) = (initial, transitions)
    }

    package func offset(at moment: Timestamp) -> Int64 { transitions.last { $0.at <= moment }?.to ?? initial }

    /// What the zone's clocks show, as seconds since they showed 1970.
    func localTime(at moment: Timestamp) -> Int64 { moment.seconds + offset(at: moment) }

    /// A local time that is skipped or repeated counts with the offset before the transition (RFC 5545, 3.3.5).
    package func moment(atLocalTime local: Int64) -> Timestamp {
        let offset = transitions.last { $0.at.seconds + max($0.from, $0.to) <= local }?.to ?? initial
        return Timestamp(microseconds: 0).adding(seconds: local - offset)
    }
}

/// Time zones by their IANA names.
package typealias TimeZones = [String: ZoneOffsets]
