import Foundation

/// A process whose processor time is held against the deliveries, as `--pid PID[:NAME]` says it.
struct ServerProcess: Sendable, Equatable {
    let id: Int32
    let name: String
    /// Whether its descendants' processor time counts too.
    var hasChildren = false

    init(_ argument: String) throws(RunFailure) {
        let parts = argument.split(separator: ":", maxSplits: 1)
        guard let first = parts.first, let id = Int32(first), id > 0 else {
            throw RunFailure("--pid \(argument): a process id is wanted, and maybe a name: 1234:node-1")
        }
        self.id = id
        name = parts.count > 1 ? String(parts[1]) : "pid \(id)"
    }

    /// Resident megabytes of the process itself; nil if it is gone.
    var megabytes: Double? {
        let fields = try? String(contentsOfFile: "/proc/\(id)/statm", encoding: .utf8).split(separator: " ")
        return fields?.dropFirst().first.flatMap { Double($0) }.map { $0 * Double(getpagesize()) / 1_048_576 }
    }
}

/// Processor time at a moment.
struct ProcessorSample: Sendable {
    let at: UInt64
    let own: Double
    let machine: (busy: Double, idle: Double)?
    /// By the process's place in the list; nil for one that is gone.
    let servers: [Double?]

    static func take(_ servers: [ServerProcess]) -> ProcessorSample {
        ProcessorSample(
            at: Clock.now, own: ProcessorTime.own(), machine: ProcessorTime.machine(),
            servers: servers.map { ProcessorTime.seconds(of: $0.id, withChildren: $0.hasChildren) })
    }

    func seconds(since first: ProcessorSample) -> Double { Double(at - first.at) / 1e9 }

    /// Processor seconds of all servers; nil without any, or if one is gone.
    func serverSeconds(since first: ProcessorSample) -> Double? {
        guard !servers.isEmpty, !(servers + first.servers).contains(nil) else { return nil }
        return servers.compactMap(\.self).reduce(0, +) - first.servers.compactMap(\.self).reduce(0, +)
    }
}
