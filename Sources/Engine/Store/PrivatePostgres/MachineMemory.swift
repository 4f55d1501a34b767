import Foundation
import Glibc

/// How much memory this process may use.
package enum MachineMemory {
    /// Bytes of RAM of the machine, or of a control group of this process where that has less.
    package static var bytes: Int {
        let machine = Int(sysconf(Int32(_SC_PHYS_PAGES))) * Int(sysconf(Int32(_SC_PAGESIZE)))
        return limitFiles(of: read("/proc/self/cgroup")).compactMap { Int(read($0).trimmed) }.reduce(machine, min)
    }

    /// The files that may hold a limit for these groups or for those above them, in both versions of cgroups.
    static func limitFiles(of groups: String) -> [String] {
        groups.split(separator: "\n").flatMap { line -> [String] in
            let fields = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
            guard fields.count == 3, fields[1].isEmpty || fields[1] == "memory" else { return [] }
            let (root, file) =
                fields[1].isEmpty
                ? ("/sys/fs/cgroup", "memory.max") : ("/sys/fs/cgroup/memory", "memory.limit_in_bytes")
            let path = [root] + fields[2].split(separator: "/").map(String.init)
            return path.indices.map { path[...$0].joined(separator: "/") + "/" + file }
        }
    }

    private static func read(_ path: String) -> String { (try? String(contentsOfFile: path, encoding: .utf8)) ?? "" }
}
