import Foundation
import NIOConcurrencyHelpers

/// Tells the user of problems on standard error, of each kind once. No text holds a path or a header, where tokens stand.
final class Notices: Sendable {
    enum Kind { case program, certificate, server, proxy, silence, orphans, failure }

    private let settled = NIOLockedValueBox<Set<Kind>>([])

    func tell(_ kind: Kind, _ text: String) {
        guard settled.withLockedValue({ $0.insert(kind).inserted }) else { return }
        try? FileHandle.standardError.write(contentsOf: Data("flux bot run: \(text)\n".utf8))
    }

    /// Never tells of this kind.
    func suppress(_ kind: Kind) { settled.withLockedValue { _ = $0.insert(kind) } }
}
