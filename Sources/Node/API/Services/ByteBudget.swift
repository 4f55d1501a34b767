import NIOConcurrencyHelpers

/// The bytes that a response may still take from replies that arrive concurrently. The last reply may exceed it.
struct ByteBudget: Sendable {
    private let room: NIOLockedValueBox<Int>

    init(_ bytes: Int) { room = NIOLockedValueBox(bytes) }

    var isSpent: Bool { room.withLockedValue { $0 <= 0 } }

    /// Counts a reply; false if the budget was spent before it.
    func take(_ bytes: Int) -> Bool {
        room.withLockedValue { room in
            defer { room -= bytes }
            return room > 0
        }
    }
}
