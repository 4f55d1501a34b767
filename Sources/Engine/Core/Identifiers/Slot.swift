/// One of the 1024 hash buckets over which keyed actors are spread.
///
/// A guild and its channels live in the slot of the guild's id, a direct conversation in that of its channel's id, a user
/// in that of the user's id. The mapping is part of what is stored, so it must never change.
public struct Slot: Hashable, Comparable, Sendable {
    /// How many slots there are.
    public static let count = 1024

    /// The bucket's number, 0 to 1023.
    public let rawValue: UInt16

    /// The slot of a key. Neighbouring ids, which differ in their counter alone, land in unrelated slots.
    public init(of key: Snowflake) {
        rawValue = UInt16(truncatingIfNeeded: SplitMix64.mix(key.rawValue) & UInt64(Self.count - 1))
    }

    /// The slot with this number, or nil from 1024 on.
    public init?(rawValue: UInt16) {
        guard rawValue < UInt16(Self.count) else { return nil }
        self.rawValue = rawValue
    }

    /// Every slot, in growing order.
    public static var all: [Slot] {
        (0..<UInt16(count)).compactMap(Slot.init(rawValue:))
    }

    public static func < (left: Slot, right: Slot) -> Bool {
        left.rawValue < right.rawValue
    }
}

extension Slot: CustomStringConvertible {
    /// The bucket's number in decimal.
    public var description: String {
        String(rawValue)
    }
}
