import Metrics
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

    func record(since start: NIODeadline) {
        count.increment()
        time.recordNanoseconds((NIODeadline.now() - start).nanoseconds)
    }
}
