import FluxConfiguration
import FluxCore

/// The result of one check, and the rules that turn measurements into results.
struct Finding: Equatable {
    enum Level: String {
        case ok
        /// The server works, but will not for ever.
        case warning
        case problem
    }

    let check: String
    let level: Level
    let text: String
    /// Nil for a check that passed.
    let remedy: String?

    init(_ check: String, _ level: Level, _ text: String, remedy: String? = nil) {
        self.check = check
        self.level = level
        self.text = text
        self.remedy = level == .ok ? nil : remedy
    }

    init(_ check: String, failed error: any Error, remedy: String) {
        self.init(check, .problem, CommandFailure(explaining: error).message, remedy: remedy)
    }

    var json: JSON {
        [
            "check": .string(check), "level": .string(level.rawValue), "text": .string(text),
            "remedy": remedy.map(JSON.string) ?? .null,
        ]
    }

    static func table(_ findings: [Finding]) -> String {
        let rows = findings.flatMap {
            [[$0.level.rawValue, $0.check, $0.text]] + ($0.remedy.map { [["", "", $0]] } ?? [])
        }
        return TextTable.lines(rows).joined(separator: "\n")
    }

    /// A node turns unready at one second. Half the round trip is the measurement's own error.
    static func clock(offset: Duration, roundTrip: Duration) -> Finding {
        let certain = max(.zero, max(offset, .zero - offset) - roundTrip / 2)
        return Finding(
            "clock", certain > .seconds(1) ? .problem : certain > .milliseconds(250) ? .warning : .ok,
            "\(Int(certain / .milliseconds(1))) ms off Postgres's clock",
            remedy: "Run NTP on both machines: timedatectl set-ntp true")
    }

    static let diskRemedy = "Enlarge the disk, or see what fills it: du -x, flux admin file usage"

    static func disk(_ path: String, free: Int, total: Int) -> Finding {
        let isTight = free < total / 10
        return Finding(
            "disk", !isTight ? .ok : free < 1 << 30 ? .problem : .warning,
            "\(free >> 20) of \(total >> 20) MiB free in \(path)",
            remedy: diskRemedy)
    }

    static func descriptors(open: Int, limit: Int) -> Finding {
        Finding(
            "descriptors", open > limit / 10 * 9 ? .problem : limit < 8_192 ? .warning : .ok,
            "\(open) of \(limit) in use",
            remedy: "Each client needs one. Raise LimitNOFILE in the unit, or ulimit -n, and restart the node.")
    }
}
