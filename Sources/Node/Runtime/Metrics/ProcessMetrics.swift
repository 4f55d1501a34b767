import Foundation
import Glibc

/// The operating system's figures for this process, read from `/proc` at each scrape (none without `/proc`).
struct ProcessMetrics: Sendable {
    private let startSeconds = Date().timeIntervalSince1970

    /// Writes the usual `process_…` families.
    func collect(into text: inout PrometheusText) {
        if let pages = Self.fields(of: "/proc/self/statm").dropFirst().first.flatMap({ Double($0) }) {
            text.single(MetricCatalog.residentMemory, pages * Double(sysconf(Int32(_SC_PAGESIZE))))
        }
        text.single(MetricCatalog.processorSeconds, Self.processorSeconds())
        if let files = try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd") {
            text.single(MetricCatalog.openFiles, Double(files.count))
        }
        if let threads = try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/task") {
            text.single(MetricCatalog.threads, Double(threads.count))
        }
        var limit = rlimit()
        if getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 {
            text.single(MetricCatalog.fileLimit, Double(limit.rlim_cur))
        }
        text.single(MetricCatalog.startTime, startSeconds)
    }

    private static func processorSeconds() -> Double {
        var usage = rusage()
        getrusage(RUSAGE_SELF.rawValue, &usage)
        func seconds(_ time: timeval) -> Double { Double(time.tv_sec) + Double(time.tv_usec) / 1e6 }
        return seconds(usage.ru_utime) + seconds(usage.ru_stime)
    }

    private static func fields(of path: String) -> [Substring] {
        let text = try? String(contentsOfFile: path, encoding: .utf8)
        return text?.split(whereSeparator: \.isWhitespace) ?? []
    }

}
