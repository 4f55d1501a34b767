/// The greatest height at which receivers show a video, so that its sender can pause the layers above it.
///
/// It rises at once, and falls after one to two periods, because each change costs the sender a key frame.
struct VideoDemand {
    private static let period: Microseconds = 2_000_000

    /// What the sender was told last. Until then it sends every layer.
    private(set) var height: Int?
    private var peak = 0
    private var periodEnd: Microseconds?

    /// Each receiver calls this several times in a period.
    mutating func note(shownHeight: Int) { peak = max(peak, shownHeight) }

    /// - Returns: whether `height` has changed.
    mutating func review(at now: Microseconds) -> Bool {
        let (former, end) = (height, periodEnd ?? now + Self.period)
        if now >= end {
            (height, peak, periodEnd) = (peak, 0, now + Self.period)
        } else {
            (height, periodEnd) = (former.map { max($0, peak) }, end)
        }
        return height != former
    }
}
