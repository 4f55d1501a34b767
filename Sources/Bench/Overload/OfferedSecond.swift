/// One second of an open-loop load. Answers count in the second of their arrival, and latencies in that of their request.
struct OfferedSecond: Sendable {
    enum Kind: Int, CaseIterable {
        case sends, reads, openings
    }

    var offered = 0
    /// By kind.
    var usefulCounts = Kind.allCases.map { _ in 0 }
    var failed = 0
    /// Requests for which the generator had no connection left.
    var unsent = 0
    /// Nanoseconds. A request that failed or got no answer has none.
    var latencies: [UInt64] = []
    var quietOffered = 0
    var quietLatencies: [UInt64] = []

    var useful: Int { usefulCounts.reduce(0, +) }

    init() {}

    init(sum parts: some Sequence<OfferedSecond>) {
        for part in parts {
            offered += part.offered
            usefulCounts = zip(usefulCounts, part.usefulCounts).map(+)
            failed += part.failed
            unsent += part.unsent
            latencies += part.latencies
            quietOffered += part.quietOffered
            quietLatencies += part.quietLatencies
        }
    }

    /// In milliseconds.
    static func p99(_ latencies: [UInt64]) -> Double? {
        latencies.isEmpty ? nil : Double(latencies.sorted()[latencies.count * 99 / 100]) / 1e6
    }

    /// The seconds until three in a row have no failure and a p99 of at most twice the usual one, or 50 ms. Nil if none do.
    static func recovery(in seconds: [OfferedSecond], usual: Double) -> Int? {
        let isUsual = seconds.map { $0.latencies.count == $0.offered && p99($0.latencies) ?? 0 <= max(50, 2 * usual) }
        return isUsual.indices.dropLast(2).first { !isUsual[$0..<$0 + 3].contains(false) }
    }
}

extension LoadReport {
    mutating func note(_ seconds: [OfferedSecond], capacity: Double, overload: Range<Int>) {
        offered = seconds
        let (during, length) = (OfferedSecond(sum: seconds[overload]), Double(overload.count))
        let usual = OfferedSecond.p99(seconds[..<overload.lowerBound].flatMap(\.latencies))
        note("capacity_per_second", capacity)
        note("offered_per_second", Double(during.offered) / length)
        note("unsent_per_second", Double(during.unsent) / length)
        note("failed_per_second", Double(during.failed) / length)
        for kind in OfferedSecond.Kind.allCases {
            note("useful_\(kind)_per_second", Double(during.usefulCounts[kind.rawValue]) / length)
        }
        note("useful_of_capacity_percent", 100 * Double(during.useful) / length / capacity)
        note("usual_p99_ms", usual)
        note("overload_p99_ms", OfferedSecond.p99(during.latencies))
        note("quiet_send_p99_ms", OfferedSecond.p99(during.quietLatencies))
        note("quiet_sends_failed", Double(during.quietOffered - during.quietLatencies.count))
        let recovery = OfferedSecond.recovery(in: Array(seconds[overload.upperBound...]), usual: usual ?? 0)
        note(
            recovery == nil ? "not_recovered_after_seconds" : "recovery_seconds",
            Double(recovery ?? seconds.count - overload.upperBound))
    }
}
