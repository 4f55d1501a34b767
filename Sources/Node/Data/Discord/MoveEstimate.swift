import FluxCore

/// Guesses how much of a move is left. Discord does not count a channel's messages, so that follows from how far in time it has been read.
struct MoveEstimate {
    private struct Reading {
        let newest: MessageID?
        /// The times of the first and the last message that this run has read.
        var span: ClosedRange<Int64>?
        var read = 0
        /// Of those, since `lastBegan`.
        var readLately = 0

        var left: Double {
            guard let span, let newest else { return MoveEstimate.page }
            guard span.count > 1 else { return newest.timestampMilliseconds > span.upperBound ? MoveEstimate.page : 0 }
            return Double(read) * Double(max(0, newest.timestampMilliseconds - span.upperBound)) / Double(span.count)
        }
    }

    /// Every channel costs at least one request, which could bring so many.
    private static let page = 100.0
    /// A shorter time tells no pace.
    private static let leastSeconds = 3.0

    private(set) var read: Int
    private let earlier: Int
    private var reading: [ChannelID: Reading] = [:]
    private var waiting: Double
    private var done = 0.0
    private var lastBegan = 0.0

    /// - Parameters:
    ///   - counts: of each channel, if known.
    ///   - earlier: messages that interrupted runs have read.
    init(counts: [Int?], earlier: Int) {
        (read, self.earlier) = (earlier, earlier)
        waiting = counts.reduce(0) { $0 + Self.weight($1) }
    }

    private static func weight(_ count: Int?) -> Double { max(page, Double(count ?? 0)) }

    /// Times are seconds since the first channel began.
    mutating func begin(_ channel: ChannelID, count: Int?, newest: MessageID?, at now: Double) {
        waiting -= Self.weight(count)
        reading[channel] = Reading(newest: newest)
        for index in reading.values.indices { reading.values[index].readLately = 0 }
        lastBegan = now
    }

    mutating func note(_ ids: [MessageID], in channel: ChannelID) {
        guard var state = reading[channel], let first = ids.min(), let last = ids.max() else { return }
        let start = min(state.span?.lowerBound ?? .max, first.timestampMilliseconds)
        state.span = start...max(start, last.timestampMilliseconds)
        state.read += ids.count
        state.readLately += ids.count
        reading[channel] = state
        read += ids.count
        done += Double(ids.count)
    }

    mutating func end(_ channel: ChannelID) {
        done += max(0, Self.page - Double(reading.removeValue(forKey: channel)?.read ?? 0))
    }

    private var left: Double { reading.values.reduce(max(0, waiting)) { $0 + $1.left } }

    var share: Double { (done + Double(earlier)) / max(1, done + Double(earlier) + left) }

    /// Each channel has a rate limit of its own, so the largest one may take longer than all the rest. Nil at the start.
    /// While others keep beginning, a channel gets only its share of the bot's requests and will speed up, so its pace tells nothing.
    /// - Parameter secondsPerPage: by that rate limit.
    func secondsLeft(at now: Double, secondsPerPage: Double) -> Int? {
        guard now >= Self.leastSeconds, done > 0 else { return nil }
        let time = now - lastBegan
        let each = reading.values.map { channel -> Double in
            let pace = time >= Self.leastSeconds && channel.readLately > 0 ? time / Double(channel.readLately) : 0
            return channel.left * max(pace, secondsPerPage / Self.page)
        }
        return Int(min(max(each.max() ?? 0, left * now / done), 1e8).rounded(.up))
    }
}
