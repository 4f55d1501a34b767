/// A run, second by second.
struct Trace: Sendable {
    struct Point: Sendable {
        var second: Double
        var deliveriesPerSecond: Double
        var answersPerSecond: Double
        /// Of the first server process.
        var megabytes: Double?
    }

    var points: [Point] = []

    /// Follows a run until the task is cancelled, and says every five seconds how it stands.
    static func follow(_ run: LoadRun, server: ServerProcess?) async -> Trace {
        var trace = Trace()
        let start = Clock.now
        var last = (at: start, counters: LoadCounters())
        while (try? await Task.sleep(for: .seconds(1))) != nil,
            let parts = try? await run.onEach({ loop, _ in loop.counters })
        {
            let (now, counters) = (Clock.now, parts.reduce(LoadCounters(), +))
            let (seconds, new) = (Double(now - last.at) / 1e9, counters - last.counters)
            let point = Point(
                second: Double(now - start) / 1e9, deliveriesPerSecond: Double(new.deliveries) / seconds,
                answersPerSecond: Double(new.acknowledgements + new.requests) / seconds, megabytes: server?.megabytes)
            trace.points.append(point)
            last = (now, counters)
            guard trace.points.count % 5 == 0 else { continue }
            Notices.say(
                "\(Int(point.second)) s: \(Int(point.answersPerSecond)) answers/s, \(Int(point.deliveriesPerSecond)) deliveries/s, "
                    + "\(counters.failures) failures" + (point.megabytes.map { ", \(Int($0)) MB" } ?? ""))
        }
        return trace
    }

    /// By how many percent memory grew over the last third: the median of its last tenth against that of its first.
    var lateGrowth: Double? {
        let sizes = points.suffix(points.count / 3).compactMap(\.megabytes)
        let tenth = sizes.count / 10
        guard tenth > 0 else { return nil }
        return 100 * (sizes.suffix(tenth).sorted()[tenth / 2] / sizes.prefix(tenth).sorted()[tenth / 2] - 1)
    }
}
