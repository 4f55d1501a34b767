import CChild
import Foundation

/// Runs programs with this process's terminal and inherited descriptors.
enum ChildProcess {
    /// Blocks. - Returns: a status as of `waitpid`, or a negative `errno` if the program did not start.
    static func run(_ command: [String], environment: [String: String]) -> Int32 {
        let arguments = command.map { strdup($0) }
        let variables = environment.map { strdup("\($0.key)=\($0.value)") }
        // Safe: the copies are freed only after the call, which keeps no pointer.
        defer { for string in arguments + variables { free(string) } }
        return flux_child_run(arguments + [nil], variables + [nil])
    }

    /// Keeps what `body` opens from later programs. NIO opens its sockets without `FD_CLOEXEC`.
    static func hidingNewDescriptors<Value>(_ body: () throws -> Value) rethrows -> Value {
        // A new descriptor takes the lowest free number.
        let unused = Array((Int32(3)...).lazy.filter { fcntl($0, F_GETFD) < 0 }.prefix(64))
        defer { for descriptor in unused { _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC) } }
        return try body()
    }
}
