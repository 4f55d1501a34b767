import FluxCore

/// A guild, or some direct conversations, with the channels that the asker may read there.
public struct SearchPlace: Sendable {
    /// Nil for direct conversations, and for any channel that is searched by its id alone.
    public var guild: GuildID?
    public var channels: ReadableChannels
    /// The newest message that each group DM hides from the asker.
    var hiddenUpTo: [ChannelID: MessageID] = [:]

    public init(guild: GuildID?, channels: ReadableChannels) {
        self.guild = guild
        self.channels = channels
    }
}

extension MessageSearch {
    public typealias Coverage = SearchIndex.Coverage

    /// A word or a phrase of a query, as it was understood.
    public struct Term: Sendable, Equatable {
        /// As it was typed, without its quotes, its minus sign and its asterisk.
        public var text: String
        public var isExcluded = false
        public var isQuoted = false
        public var isPrefix = false
    }

    /// One page of a search, and what the search has learned about its query.
    public struct Hits: Sendable {
        public var total = 0
        /// False if there may be more hits than `total`.
        public var isCounted = true
        /// Set if the budget has ended the search, and no hit follows the page. It is the next search's `before`, or its `after` if
        /// the oldest hits come first.
        public var continuation: MessageID?
        public var page: [Mentions.Place] = []
        public var coverage = Coverage.complete
        public var terms: [Term] = []
        /// The query with corrected spelling, if hits are few and that has more which the asker may read.
        public var suggestion: String?
        /// Whether the page includes hits that have only some of the words. Only in the order by relevance.
        public var isPartial = false
        /// What the hits were found by.
        var patterns: [SearchPattern] = []

        /// The UTF-16 offsets of the words that match, or of their parts that do, in ascending order.
        public func highlights(in text: String) -> [Range<Int>] {
            guard !patterns.isEmpty else { return [] }
            let words = SearchWords.split(text)
            let encoded = SearchWords.encodedWords(in: text)
            var ranges = patterns.flatMap { $0.ranges(in: words) }
            // A whole link is marked only if no word of it is.
            for link in Set(encoded.map(\.range)) where !ranges.contains(where: link.overlaps) {
                let hidden = encoded.filter { $0.range == link }
                if patterns.contains(where: { !$0.ranges(in: hidden).isEmpty }) { ranges.append(link) }
            }
            return ranges.sorted { $0.lowerBound < $1.lowerBound }.reduce(into: []) { merged, range in
                guard let last = merged.last, last.upperBound >= range.lowerBound else { return merged.append(range) }
                merged[merged.count - 1] = last.lowerBound..<max(last.upperBound, range.upperBound)
            }
        }
    }
}
