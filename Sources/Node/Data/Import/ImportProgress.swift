/// How far the import of an export has come, in messages.
struct ImportProgress {
    let total: Int
    var written = 0
    /// Those that took no time, such as the ones that an interrupted run has written.
    var skipped = 0

    /// The line for the operator, with the time left at the pace so far.
    func text(adding converted: Int, after time: Duration) -> String {
        let done = min(total, skipped + written + converted)
        // The time includes the reading of a whole batch, so its first few messages tell nothing.
        let hasPace = written > 0 || converted > 0 && time > .seconds(30)
        let pace = hasPace ? time / .seconds(1) / Double(written + converted) : nil
        let left = Self.timeLeft(pace.map { Int(($0 * Double(total - done)).rounded(.up)) })
        return "writing: \(done) of \(total) messages, \(done * 100 / max(1, total)) %\(left)"
    }

    /// The end of such a line. Empty while the time is unknown.
    static func timeLeft(_ seconds: Int?) -> String {
        seconds.map { ", about \($0 < 120 ? "\($0) s" : "\($0 / 60) min") left" } ?? ""
    }
}
