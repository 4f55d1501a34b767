import Metrics
import NIOConcurrencyHelpers
import NIOCore

/// The series that count answers of one route, method and class of status.
struct RequestMetrics: Sendable {
    private let count: Counter
    private let time: Timer

    init(route: String, method: String, status: Int) {
        let status = ("status", "\(status / 100)xx")
        count = Counter(label: "flux_http_requests_total", dimensions: [status])
        time = Timer(label: "flux_http_request_seconds", dimensions: [("route", route), ("method", method), status])
    }

    /// Keeps the series of each kind of answer, because the registry sorts and compares their labels at every look-up.
    final class Cache: Sendable {
        private struct Key: Hashable {
            let route: String
            let method: String
            let statusClass: Int
        }

        private let known = NIOLockedValueBox<[Key: RequestMetrics]>([:])

        /// The route and the method must come from fixed lists.
        func series(route: String, method: String, status: Int) -> RequestMetrics {
            let key = Key(route: route, method: method, statusClass: status / 100)
            if let series = known.withLockedValue({ $0[key] }) { return series }
            let made = RequestMetrics(route: route, method: method, status: status)
            known.withLockedValue { $0[key] = made }
            return made
        }
    }

    func record(since start: NIODeadline) {
        count.increment()
        time.recordNanoseconds((NIODeadline.now() - start).nanoseconds)
    }
}
