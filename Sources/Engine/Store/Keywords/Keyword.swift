import FluxCore

/// A word or a phrase of which a person wants to be notified, in the form that search compares: without case, accents and punctuation.
package struct Keyword: Sendable, Hashable {
    /// The setting that lists them as they were typed.
    package static let key = "notification_keywords"
    /// The most keywords of one person, and the most characters of each.
    package static let (limit, lengthLimit) = (50, 100)
    /// It bounds the work for each word of a message. In scripts without spaces, each character is a word.
    static let wordLimit = 32

    /// With a space between each two.
    let words: String

    /// Nil if the text has no word, or too many.
    init?(_ text: String) {
        let split = SearchWords.split(text)
        guard (1...Self.wordLimit).contains(split.count) else { return nil }
        words = split.map(\.plain).joined(separator: " ")
    }

    /// Reads the setting from a reader of a person's settings.
    package static func list(_ reader: inout BodyReader) -> [Keyword] {
        let texts = reader.names(key, count: 0...limit, length: 1...lengthLimit).value ?? []
        let keywords = texts.compactMap(Keyword.init)
        if keywords.count < texts.count(where: { !$0.isEmpty }) {
            reader.refuse(key, code: "BASE_TYPE_INVALID", message: "A keyword must have 1 to \(wordLimit) words.")
        }
        return keywords
    }
}

extension Statement {
    /// Replaces a person's keywords. Those that they had keep their hits, and new ones count from `now`.
    package static func setKeywords(_ keywords: [Keyword], of userID: UserID, at now: Timestamp) -> Statement {
        let first = Snowflake.lowest(atMilliseconds: now.milliseconds)
        return Statement(setKeywordsQuery, [.id(userID), .textArray(keywords.map(\.words)), .id(first)])
    }

    private static let setKeywordsQuery = PreparedQuery(
        "keywords.set",
        """
        WITH removed AS (DELETE FROM keywords WHERE user_id = $1 AND words <> ALL ($2))
        INSERT INTO keywords (user_id, id, first_id, words)
        SELECT $1, hashtextextended(words, 0), $3, words FROM unnest($2) AS words ON CONFLICT DO NOTHING
        """, [.int8, .textArray, .int8])
}
