import FluxCore

/// Decides the rounds of one pass over the index, and when it ends: with enough hits, with the history, or with its budget.
///
/// The budget counts entries. One that has all the words may still be no hit, because they do not adjoin or another is excluded.
///
/// If the first weeks have few entries with all the words, one round takes all the rest, and may read four times the
/// budget. The budget does not count the work within the index, so common words that never occur together are still
/// compared over the whole history.
struct SearchScan {
    struct Result {
        struct Hit {
            let place: Mentions.Place
            let rank: Double
        }

        /// The first ones, in the order of time.
        var hits: [Hit] = []
        var count = 0
        /// The entries that were read, with the hits.
        var read = 0
        /// Whether `count` is that of all hits.
        var isComplete = true
        /// The exclusive bound from which nothing is listed, if the pass has ended early.
        var position: MessageID?
    }

    struct Step {
        let round: SearchPeriods.Round
        /// The most entries to read. They come in no order, so a round that reaches this serves only for counting.
        let cap: Int?
        /// The periods after this round. Nil if it takes all that is left.
        fileprivate var ahead: SearchPeriods?
    }

    /// The entries after which no further round begins. The last round may add half as many.
    static let budget = 10_000
    /// The same if there are misses. Such entries lie further apart, so each costs more in the index and in the table.
    static let budgetWithMisses = 4_000
    /// The same for the round that takes a sparse history at once. Its work in the index costs as much as these, and is lost if it reaches them.
    static let sparseLimit = 16_000

    private(set) var found = Result()
    private var periods: SearchPeriods
    private let listed: Int
    private let limit: Int
    private let budget: Int
    private let hasMisses: Bool
    private let isFew: Bool
    private var hasTriedRest = false
    private var isOver = false

    /// - Parameters:
    ///   - hasMisses: whether an entry may be no hit.
    ///   - isFew: whether the entries have a small limit of their own, so that one round reads them all.
    init(_ periods: SearchPeriods, listing listed: Int, counting limit: Int, hasMisses: Bool, isFew: Bool = false) {
        (self.periods, self.listed, self.limit, self.hasMisses, self.isFew) = (periods, listed, limit, hasMisses, isFew)
        // So a pass without misses reaches the end of any page.
        budget = max((hasMisses ? Self.budgetWithMisses : Self.budget) + 1, 2 * (listed + 1))
    }

    /// Once it is, any hits will do for the count.
    private var isPageCertain: Bool { found.count >= listed }

    /// Nil when `found` is the result.
    mutating func next() -> Step? {
        guard !isOver, let rest = periods.rest else { return nil }
        if isFew { return Step(round: rest, cap: nil) }
        let left = budget - found.read
        let needed = hasMisses ? left : min(left, limit - found.count)
        if !hasTriedRest, periods.seemsSparse(found: found.read, of: min(limit, budget / 10)) {
            hasTriedRest = true
            return Step(round: rest, cap: hasMisses && !isPageCertain ? Self.sparseLimit : needed)
        }
        var ahead = periods
        let progress = max(Double(found.count) / Double(limit), Double(found.read) / Double(budget))
        return ahead.next(progress: progress).map { round in
            Step(round: round, cap: isPageCertain ? needed : round.isShort ? nil : left + budget / 2, ahead: ahead)
        }
    }

    mutating func add(_ round: Result, of step: Step) {
        let isWhole = round.read < step.cap ?? .max
        guard isWhole || isPageCertain else {
            guard let ahead = step.ahead else { return }
            return found.read < budget / 2 ? periods.narrow(after: ahead) : stop()
        }
        found.hits += round.hits
        found.count += round.count
        found.read += round.read
        guard isWhole else { return stop() }
        if let ahead = step.ahead, ahead.rest != nil {
            periods = ahead
            if found.count >= limit || found.read >= budget { stop() }
        } else {
            isOver = true
        }
    }

    private mutating func stop() {
        (isOver, found.isComplete, found.position) = (true, false, periods.position)
        found.count = min(found.count, limit)
    }
}
