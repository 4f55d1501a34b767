/// The characters that one position of a pattern accepts.
struct ScalarSet: Sendable {
    /// One bit for each group of characters: 128 for ASCII, and 128 into which all others fall by their lowest bits.
    typealias Groups = SIMD4<UInt64>
    static let groupCount = 256

    /// The groups with a member in the set. Exact for ASCII; beyond it, it may name too many.
    private(set) var groups = Groups()
    /// Ascending and disjoint.
    private var ranges: [ClosedRange<UInt32>] = []
    private let named: Named
    private let isNegated: Bool

    /// The members that escapes such as `\d` and `\p{L}` name.
    struct Named: Sendable, Equatable {
        var classes: Letter.Classes = []
        /// Those of `\D`, `\S` and `\W`.
        var oppositeClasses: Letter.Classes = []
        var properties: ScalarProperties = []
        /// Those of each `\P`.
        var oppositeProperties: [ScalarProperties] = []

        func contains(_ own: Letter.Classes, _ ownProperties: ScalarProperties) -> Bool {
            !classes.isDisjoint(with: own) || !oppositeClasses.isSubset(of: own)
                || !properties.isDisjoint(with: ownProperties)
                || oppositeProperties.contains { $0.isDisjoint(with: ownProperties) }
        }
    }

    private static let asciiProperties = (UInt8(0)..<128).map { ScalarProperties(of: Unicode.Scalar($0)) }

    init(ranges given: [ClosedRange<Unicode.Scalar>] = [], named: Named = Named(), isNegated: Bool = false) {
        self.named = named
        self.isNegated = isNegated
        for range in given.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            let (low, high) = (range.lowerBound.value, range.upperBound.value)
            if let last = ranges.last, low <= last.upperBound {
                ranges[ranges.count - 1] = last.lowerBound...max(last.upperBound, high)
            } else {
                ranges.append(low...high)
            }
        }
        guard isNegated || named != Named() else {
            for range in ranges {
                for value in range.prefix(Self.groupCount) { groups.insert(Self.group(of: value)) }
            }
            return
        }
        (groups[2], groups[3]) = (.max, .max)
        for value in UInt8(0)..<128
        where contains(UInt32(value), Unicode.Scalar(value).classes, Self.asciiProperties[Int(value)]) {
            groups.insert(Int(value))
        }
    }

    static func group(of value: UInt32) -> Int { Int(value < 128 ? value : 128 | value & 127) }

    func contains(_ value: UInt32, _ own: Letter.Classes, _ properties: ScalarProperties) -> Bool {
        let index = ranges.partitionPoint { $0.upperBound >= value }
        let isListed = index < ranges.count && ranges[index].lowerBound <= value
        return (isListed || named.contains(own, properties)) != isNegated
    }
}

extension ScalarSet.Groups {
    func has(_ group: Int) -> Bool { self[group >> 6] >> UInt64(group & 63) & 1 != 0 }

    fileprivate mutating func insert(_ group: Int) { self[group >> 6] |= 1 << UInt64(group & 63) }
}
