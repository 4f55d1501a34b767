import FluxCore

/// Cuts a search's range of ids into rounds, from the end at which its page begins. Each round is wider as the hits so far suggest.
///
/// An entry has three tags for its time: the first two, three and four hexadecimal digits of its id. They stand for periods of 99 days,
/// 6 days and 9 hours, so the index can find the hits of one round without touching the others.
struct SearchPeriods {
    struct Round: Equatable {
        let ids: ClosedRange<UInt64>
        /// A `tsquery` for the round's periods. Nil for the last round, which takes all that is left.
        let tags: String?
        /// Whether it covers three days at most. Such a round is read whole, so that every search advances.
        var isShort = false
    }

    /// The bits of an id below its shortest period.
    private static let shift: UInt64 = 47
    /// In the shortest periods: three days, and four years.
    private static let (firstWidth, lastWidth) = (8, 4_096)
    private static let growthLimit = 16.0

    private var left: ClosedRange<UInt64>?
    private let isAscending: Bool
    private let origin: Int
    private let present: Int
    /// The periods from `origin` to the end of the last round.
    private var width = 0
    /// The `width` after a round that had too many entries. Later rounds approach it in parts.
    private var crowdedWidth = 0

    /// - Parameter start: where the first hits are expected. The first round also takes whatever lies on its other side.
    init(after: MessageID, before: MessageID, isAscending: Bool, start: MessageID, now: MessageID) {
        left = after.rawValue + 1 < before.rawValue ? after.rawValue + 1...before.rawValue - 1 : nil
        self.isAscending = isAscending
        origin = Int(min(max(start, after), before).rawValue >> Self.shift)
        present = Int(now.rawValue >> Self.shift)
    }

    static func tags(of id: MessageID) -> [String] { (2...4).map { tag(Int(id.rawValue >> shift), digits: $0) } }

    /// All that the rounds so far have left.
    var rest: Round? { left.map { Round(ids: $0, tags: nil) } }

    /// The exclusive bound at which `rest` begins.
    var position: MessageID? { left.map { MessageID(isAscending ? $0.lowerBound - 1 : $0.upperBound + 1) } }

    /// Whether weeks have had so few hits that half a year would not have enough. Wide periods then cost more than they save.
    func seemsSparse(found: Int, of needed: Int) -> Bool {
        width > 8 * Self.firstWidth && found * Self.lastWidth < 8 * needed * width
    }

    /// - Parameter progress: the share of the search's hits or of its budget that the rounds so far have reached, below 1.
    mutating func next(progress: Double) -> Round? {
        guard let range = left else { return nil }
        let (former, growth) = (width, min(Self.growthLimit, 1.2 / max(progress, 0.01)))
        width = former == 0 ? Self.firstWidth : Int(Double(former) * growth) + 1
        left = nil
        if former < crowdedWidth {
            width = min(width, former + max(Self.firstWidth, (crowdedWidth - former) / 4))
        } else if width >= Self.lastWidth {
            let last = Int((isAscending ? range.upperBound : range.lowerBound) >> Self.shift)
            width = abs(last - origin) + 1
            return Round(ids: range, tags: nil)
        }
        var (low, high) = (range.lowerBound, range.upperBound)
        if isAscending {
            high = min(high, UInt64(origin + width) << Self.shift - 1)
            if high < range.upperBound { left = high + 1...range.upperBound }
        } else {
            low = max(low, UInt64(max(0, origin + 1 - width)) << Self.shift)
            if low > range.lowerBound { left = range.lowerBound...low - 1 }
        }
        return Round(
            ids: low...high, tags: tags(from: Int(low >> Self.shift), to: Int(high >> Self.shift)),
            isShort: width - former <= Self.firstWidth)
    }

    /// Makes the next rounds narrower than the one that `tried`, a copy, has taken.
    mutating func narrow(after tried: SearchPeriods) { crowdedWidth = tried.width }

    /// The fewest tags that cover these periods. A prefix reads all its entries, so it stands only for the future, which has hardly any.
    private func tags(from first: Int, to last: Int) -> String {
        var tags: [String] = []
        var period = first
        while period <= last {
            let digits =
                (period > present ? 1...4 : 2...4).first {
                    period.isMultiple(of: Self.length($0)) && period + Self.length($0) <= last + 1
                } ?? 4
            tags.append(Self.tag(period, digits: digits) + (digits == 1 ? ":*" : ""))
            period += Self.length(digits)
        }
        return tags.joined(separator: "|")
    }

    private static func length(_ digits: Int) -> Int { 1 << (16 - 4 * digits) }

    private static func tag(_ period: Int, digits: Int) -> String {
        "%" + String(0x10000 + period, radix: 16).dropFirst().prefix(digits)
    }
}
