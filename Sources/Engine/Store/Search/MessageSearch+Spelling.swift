import FluxCore

/// Corrects a query's spelling from the messages that the asker may read.
extension MessageSearch {
    /// With fewer hits, a search looks for a better spelling.
    static let fewHits = 3
    private static let correctedLimit = 6
    /// The newest messages with a similar word, among which the commonest one is chosen.
    private static let sampleSize = 30

    /// The query with its rare words replaced by commoner ones that are one typing error away, if that has more hits.
    func suggestion(for query: SearchQuery, _ patterns: [SearchPattern], in scope: Scope, beating count: Int)
        async throws(StoreError) -> String?
    {
        var (content, conditions) = (query.content, patterns.conditions)
        let phrases = SearchExpression(content).phrases.enumerated().filter { _, phrase in
            !phrase.term.isQuoted && !phrase.term.isExcluded && !phrase.term.isPrefix && phrase.words.count == 1
                && phrase.words[0].spelling != nil && phrase.words[0].plain.unicodeScalars.count >= 4
        }
        // From the end, so that a replacement moves no word that is still to come.
        for (index, phrase) in phrases.prefix(Self.correctedLimit).reversed() {
            let word = phrase.words[0]
            let similar = try await SearchVocabulary.known(among: Self.edits(of: word.plain), in: database)
            guard !similar.isEmpty else { continue }
            let own =
                patterns.count == 1
                ? count
                : try await scan([conditions[index]], SearchQuery(), in: scope, listing: 0, counting: Self.fewHits)
                    .count
            guard own < Self.fewHits, let better = try await commonest(of: similar, in: scope), better.count > own
            else { continue }
            let start = query.content.utf16.distance(from: query.content.startIndex, to: phrase.typed.startIndex)
            let units = Array(content.utf16)
            let replaced =
                units[..<(start + word.range.lowerBound)] + better.spelling.utf16
                + units[(start + word.range.upperBound)...]
            (content, conditions[index]) = (String(decoding: replaced, as: UTF16.self), "'\(better.plain)'")
        }
        guard content != query.content else { return nil }
        return try await scan(conditions, query, in: scope, listing: 0, counting: count + 1).count > count
            ? content : nil
    }

    /// It is taken from the messages themselves, so it has its accents, and is neither hidden from the asker nor deleted.
    private func commonest(of words: [String], in scope: Scope) async throws(StoreError) -> (
        plain: String, spelling: String, count: Int
    )? {
        let either = "(" + words.map { "'\($0)'" }.joined(separator: "|") + ")"
        let places = try await scan(
            [either], SearchQuery(), in: scope, listing: Self.sampleSize, counting: Self.sampleSize
        ).hits.map(\.place)
        guard !places.isEmpty else { return nil }
        var spellings: [String: [String]] = [:]
        for row in try await database.lookUp(
            Statement(Self.contents, [.ids(places.map(\.channelID)), .ids(places.map(\.messageID))]))
        {
            for word in SearchWords.split(try row.text(0)).flatMap({ [$0] + $0.parts + $0.pieces })
            where words.contains(word.plain) {
                spellings[word.plain, default: []].append(word.spelling ?? word.plain)
            }
        }
        return spellings.max { ($0.value.count, $1.key) < ($1.value.count, $0.key) }.map {
            ($0.key, $0.value[0], $0.value.count)
        }
    }

    /// The words that differ by one letter that is missing, added or wrong, or by two that are swapped.
    static func edits(of word: String) -> Set<String> {
        let letters = Array(word.unicodeScalars)
        guard let first = letters.first?.value, letters.count <= 30 else { return [] }
        let alphabets: [ClosedRange<UInt32>] = [
            0x61...0x7A, 0x3B1...0x3C9, 0x430...0x45F, 0x5D0...0x5EA, 0x621...0x64A,
        ]
        let alphabet = (alphabets.first { $0.contains(first) } ?? (first & ~0x7F)...(first | 0x7F)).compactMap(
            Unicode.Scalar.init)
        var edits: Set<String> = []
        for index in 0...letters.count {
            let front = String(String.UnicodeScalarView(letters[..<index]))
            let backs = (0...2).map { String(String.UnicodeScalarView(letters.dropFirst(index + $0))) }
            for letter in alphabet {
                edits.formUnion([front + String(letter) + backs[0], front + String(letter) + backs[1]])
            }
            edits.insert(front + backs[1])
            if index + 1 < letters.count {
                edits.insert(front + String(letters[index + 1]) + String(letters[index]) + backs[2])
            }
        }
        return edits.filter { $0 != word && !$0.utf8.contains(0) }
    }

    private static let contents = PreparedQuery(
        "search.contents",
        """
        SELECT content FROM unnest($1, $2) AS p (c, m), LATERAL (
            SELECT content FROM messages WHERE channel_id = c AND id = m AND deleted_seq IS NULL LIMIT 1) message
        """, [.int8Array, .int8Array])
}
