import NIOConcurrencyHelpers

/// Bounds the files that a move holds between the start of their download and their storing, and so its connections, open files and disk.
final class FileBudget: Sendable {
    struct Load: Sendable {
        var files = 0
        /// As Discord states them.
        var bytes = 0

        func adding(_ other: Load) -> Load { Load(files: files + other.files, bytes: bytes + other.bytes) }

        /// A single load always fits, so that no message is too large.
        func hasRoom(for other: Load, within limit: Load) -> Bool {
            files == 0 || other.files == 0 || files + other.files <= limit.files && bytes + other.bytes <= limit.bytes
        }
    }

    /// A part of the budget. It is given back with the last reference.
    final class Share: Sendable {
        private let load: Load
        private let budget: FileBudget

        fileprivate init(_ load: Load, of budget: FileBudget) { (self.load, self.budget) = (load, budget) }

        deinit {
            let change = Load(files: -load.files, bytes: -load.bytes)
            budget.held.withLockedValue { $0 = $0.adding(change) }
        }
    }

    static let limit = Load(files: 32, bytes: 1 << 30)
    /// Half of it, so that a channel fetches one piece while the one before is stored.
    static let ofPiece = Load(files: limit.files / 2, bytes: limit.bytes / 2)

    private let held = NIOLockedValueBox(Load())

    /// Waits until there is room.
    func take(_ load: Load) async throws -> Share {
        while true {
            let isTaken = held.withLockedValue { held in
                guard held.hasRoom(for: load, within: Self.limit) else { return false }
                held = held.adding(load)
                return true
            }
            if isTaken { return Share(load, of: self) }
            try await Task.sleep(for: .milliseconds(25))
        }
    }
}
