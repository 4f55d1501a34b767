import Glibc
import Logging
import NIOConcurrencyHelpers

/// Where finished log lines go: a file descriptor, one `write` a line, lines never mixed.
package final class LogSink: Sendable {
    package static let standardError = LogSink(descriptor: 2)

    private let descriptor: Int32
    private let gate = NIOLock()
    private let override = NIOLockedValueBox<Logger.Level?>(nil)

    /// The level that `flux admin log-level` has put in the place of the configured one.
    package var levelOverride: Logger.Level? {
        get { override.withLockedValue { $0 } }
        set { override.withLockedValue { $0 = newValue } }
    }

    init(descriptor: Int32) {
        self.descriptor = descriptor
    }

    /// Writes a line and its line feed. A descriptor that refuses loses the line: logging never stops the node.
    package func write(_ line: String) {
        var bytes = Array(line.utf8)
        bytes.append(UInt8(ascii: "\n"))
        gate.withLock {
            var rest = bytes[...]
            while !rest.isEmpty {
                let written = rest.withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
                if written > 0 {
                    rest = rest.dropFirst(written)
                } else if errno != EINTR {
                    return
                }
            }
        }
    }
}
