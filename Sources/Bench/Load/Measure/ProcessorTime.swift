import Foundation

/// Processor time of processes, from /proc.
enum ProcessorTime {
    private static let ticksPerSecond = Double(max(1, sysconf(Int32(_SC_CLK_TCK))))

    /// Seconds that a process and all its threads have used, in user and kernel mode; nil if there is no such process.
    static func seconds(of process: Int32, withChildren: Bool = false) -> Double? {
        guard withChildren else { return status(of: process)?.seconds }
        let ids = ((try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []).compactMap { Int32($0) }
        let children = Dictionary(grouping: ids.compactMap(status), by: \.parent)
        func sum(_ process: Status) -> Double {
            process.seconds + process.endedChildren + (children[process.id] ?? []).map(sum).reduce(0, +)
        }
        return status(of: process).map(sum)
    }

    private typealias Status = (id: Int32, parent: Int32, seconds: Double, endedChildren: Double)

    private static func status(of process: Int32) -> Status? {
        guard let stat = try? String(contentsOfFile: "/proc/\(process)/stat", encoding: .utf8),
            let name = stat.lastIndex(of: ")")
        else { return nil }
        // Behind the name the fields begin with the third, the state; user and kernel time are the 14th and 15th,
        // those of ended children the next two.
        let fields = stat[stat.index(after: name)...].split(separator: " ")
        let times = fields.dropFirst(11).prefix(4).compactMap { Double($0) }.map { $0 / ticksPerSecond }
        guard times.count == 4, let parent = Int32(fields[1]) else { return nil }
        return (process, parent, times[0] + times[1], times[2] + times[3])
    }

    /// Seconds that this process has used.
    static func own() -> Double {
        var usage = rusage()
        getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
        return seconds(usage.ru_utime) + seconds(usage.ru_stime)
    }

    private static func seconds(_ time: timeval) -> Double { Double(time.tv_sec) + Double(time.tv_usec) / 1e6 }

    /// Seconds that all processors together have been busy and idle.
    static func machine() -> (busy: Double, idle: Double)? {
        guard let stat = try? String(contentsOfFile: "/proc/stat", encoding: .utf8),
            let line = stat.split(separator: "\n").first, line.hasPrefix("cpu ")
        else { return nil }
        // user nice system idle iowait irq softirq steal; guest time is in user time already.
        let fields = line.split(separator: " ").dropFirst().prefix(8).compactMap { Double($0) }
        guard fields.count >= 5 else { return nil }
        let idle = fields[3] + fields[4]
        return ((fields.reduce(0, +) - idle) / ticksPerSecond, idle / ticksPerSecond)
    }
}
