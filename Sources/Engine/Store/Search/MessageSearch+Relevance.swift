import FluxCore
import Foundation

/// The order by relevance.
extension MessageSearch {
    /// With fewer hits that have all the words, those with some of them follow.
    static let fewFullHits = 10
    private static let keywordLimit = 12
    /// The newest hits of each keyword that are compared.
    private static let candidatesPerKeyword = 200

    /// Ranks the newest thousand hits, then the next thousand, and so on.
    func rank(_ patterns: [SearchPattern], _ query: SearchQuery, in scope: Scope) async throws(StoreError) -> Scan {
        let ranked = patterns.filter { !$0.term.isExcluded }.map(\.rankedQuery).joined(separator: "&")
        let (end, size) = (query.offset + query.limit, SearchQuery.countLimit)
        let listed = (end + size - 1) / size * size
        var found = try await scan(
            patterns.conditions, query, in: scope, listing: listed, counting: max(listed, query.countLimit) + 1,
            ranked: ranked)
        found.hits = found.hits.enumerated()
            .sorted { ($0.offset / size, $1.element.rank, $0.offset) < ($1.offset / size, $0.element.rank, $1.offset) }
            .map(\.element)
        return found
    }

    /// The full hits, and then those with some of the words, where rare words count most. Quotes and exclusions still hold.
    /// Nil if that adds nothing.
    func partialHits(
        beside full: Scan, _ expression: SearchExpression, _ vocabulary: SearchVocabulary, _ query: SearchQuery,
        in scope: Scope
    ) async throws(StoreError) -> (scan: Scan, keywords: [SearchPattern])? {
        func isRequired(_ phrase: SearchExpression.Phrase) -> Bool {
            phrase.term.isQuoted || phrase.term.isExcluded || phrase.term.isPrefix
        }
        let optional = expression.phrases.filter { !isRequired($0) }
        let required = expression.phrases.filter(isRequired).map { SearchPattern($0, in: vocabulary) }.conditions
        let meaningful = Set(vocabulary.stems.withoutStopWords(optional.flatMap(\.words)).map(\.text))
        // A sentence in a script without spaces is one phrase, so its pairs of characters stand for its words.
        let keywords = optional.flatMap { phrase -> [SearchPattern] in
            let pairs = phrase.words.filter { $0.pair != nil }
            if pairs.count > 3 { return pairs.map { SearchPattern($0, in: vocabulary) } }
            return phrase.words.contains { meaningful.contains($0.text) } ? [SearchPattern(phrase, in: vocabulary)] : []
        }.prefix(Self.keywordLimit)
        guard optional.count > 1 || keywords.count > 1 else { return nil }

        var candidates: [MessageID: ChannelID] = [:]
        var weights: [Int64] = []
        let limit = Self.candidatesPerKeyword
        for keyword in keywords {
            let found = try await scan([keyword.query] + required, query, in: scope, listing: limit, counting: limit)
            for hit in found.hits { candidates[hit.place.messageID] = hit.place.channelID }
            weights.append(Int64(100 * log(5 * Double(limit) / Double(min(found.count, limit) + 1))))
        }
        var hits = full.hits
        for hit in full.hits { candidates[hit.place.messageID] = nil }
        guard !candidates.isEmpty else { return nil }
        let parameters: [SQLValue] = [
            .ids(Array(candidates.values)), .ids(Array(candidates.keys)), .textArray(keywords.map(\.query)),
            .intArray(weights),
        ]
        for row in try await database.lookUp(Statement(Self.scores, parameters)) {
            hits.append(Scan.Hit(place: try Mentions.Place.read(row), rank: 0))
        }
        return (Scan(hits: hits, count: hits.count), Array(keywords))
    }

    // Of two hits with the same words, the shorter is the better.
    private static let scores = PreparedQuery(
        "search.scores",
        """
        WITH keywords AS MATERIALIZED (SELECT word::tsquery, weight FROM unnest($3, $4) AS k (word, weight))
        SELECT c, m FROM unnest($1, $2) AS p (c, m), LATERAL (SELECT terms FROM search_entries WHERE channel_id = c AND message_id = m OFFSET 0) e
        ORDER BY (SELECT sum(weight) FROM keywords WHERE terms @@ word) DESC NULLS LAST, length(terms), m DESC
        """, [.int8Array, .int8Array, .textArray, .int8Array])
}
