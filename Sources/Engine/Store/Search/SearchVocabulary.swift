import FluxCore

/// The words that occur in the index, in their plain form. A search asks it which forms of a word are worth looking for.
///
/// It only saves work: whether a message matches depends on that message and the query alone. So it reveals nothing of other messages.
///
/// Where an accent changes the stem, as in `mangé`, the entry holds that stem itself. The indexer tags a message with
/// the languages that have the most stop words in it. With fewer than two, its language is uncertain. A form counts in
/// these messages:
/// - An English stem, and any form in another script, counts everywhere.
/// - A French, German, Portuguese or Spanish stem counts in that language. One of 4 bytes or more also counts where the
///   language is uncertain, and one of 8 bytes or more everywhere. Another stem counts only in its language.
/// - An ending counts in messages that are not clearly English. If the word has no accent, and it or its form has fewer
///   than five letters, the message must have an accent or another language's stop words.
/// - A compound counts in a language with compounds. For a word with an accent or at least five letters, it also counts
///   where the language is uncertain.
struct SearchVocabulary {
    /// A word that a searched one also finds.
    struct Form {
        let word: String
        /// The `tsquery` that the entry's language tags must match; nil if any language will do.
        let condition: String?
    }

    /// The most words of each kind for one searched word: by stem, by suffix and as a compound. Those that were written first stay, so
    /// nobody can push a form out by inventing others.
    private static let formLimit = 200
    /// The removed entries that one call of `forget` takes.
    static let removalLimit = 500

    private(set) var stems: SearchStems
    /// By spelling.
    private var byStem: [String: [Form]] = [:]
    private var byAffix: [String: [Form]] = [:]

    /// Looks up the forms of these words.
    init(of words: [SearchWords.Word], in database: Database) async throws(StoreError) {
        stems = try await SearchStems(of: words, in: database)
        var seen: Set<String> = []
        let words = words.filter { $0.spelling.map { seen.insert($0).inserted } ?? false }
        guard !words.isEmpty else { return }
        let answers = try await database.transaction([Statement(MessageSearch.genericPlans)] + words.map(lookUp))
            .dropFirst()
        var found: [[[String]]] = []
        for case let row? in answers.map(\.first) {
            found.append([try row.texts(0), try row.texts(1), try row.texts(2)])
        }
        try await stems.add(Set(found.flatMap { $0[0] }), in: database)
        for (word, found) in zip(words, found) {
            guard let spelling = word.spelling else { continue }
            let own = stems(of: word).map { ($0.language, $0.plain) }
            byStem[spelling] = found[0].compactMap { other in
                let shared = stems.stems(of: other).filter { stem in
                    own.contains { $0 == stem.language && $1 == stem.plain }
                }
                let tags = Set(shared.flatMap(\.tags)).sorted().joined(separator: "|")
                return shared.isEmpty
                    ? nil : Form(word: other, condition: shared.contains(where: \.tags.isEmpty) ? nil : tags)
            }
            byAffix[spelling] =
                found[1].map { Self.inflection($0, of: word) } + found[2].map { Self.compound($0, of: word) }
        }
    }

    /// A search is too short to tell its language, so these are of all languages.
    func stems(of word: SearchWords.Word) -> [SearchStems.Stem] {
        guard let spelling = word.spelling else { return [] }
        return stems.stems(of: spelling) + (spelling == word.plain ? [] : stems.stems(of: word.plain))
    }

    func forms(of word: SearchWords.Word, byAffixToo: Bool) -> [Form] {
        guard let spelling = word.spelling else { return [] }
        let forms = byStem[spelling] ?? []
        let free = Set(forms.filter { $0.condition == nil }.map(\.word) + [word.plain])
        return forms.filter { $0.word != word.plain }
            + (byAffixToo ? byAffix[spelling] ?? [] : []).filter { !free.contains($0.word) }
    }

    private static let notEnglish = "!" + SearchStems.Language.english.tag

    /// Many short English words differ by what is an ending elsewhere, so a short form needs a sign of another language.
    private static func inflection(_ form: String, of word: SearchWords.Word) -> Form {
        guard form.utf8.first ?? 0 < 0x80 else { return Form(word: form, condition: nil) }
        let isDistinct = word.spelling != word.plain || min(form.utf8.count, word.plain.utf8.count) >= 5
        return Form(word: form, condition: isDistinct ? notEnglish : SearchStems.Hint.foreign.rawValue)
    }

    /// `port` must not find `support`, so a short ending needs a language that writes its compounds as one word.
    private static func compound(_ form: String, of word: SearchWords.Word) -> Form {
        let languages: [SearchStems.Language] = [.german, .dutch, .swedish, .danish, .norwegian, .finnish, .hungarian]
        let isDistinct = word.spelling != word.plain || word.plain.utf8.count >= 5
        let uncertain = isDistinct ? ["\(SearchStems.Hint.uncertain.rawValue)&\(notEnglish)"] : []
        return Form(word: form, condition: (languages.map(\.tag) + uncertain).joined(separator: "|"))
    }

    private func lookUp(_ word: SearchWords.Word) -> Statement {
        let own = stems(of: word)
        let keys = Set(own.map(\.plain)).filter { !$0.isEmpty }
        let affixes = stems.isEnglishStopWord(word) ? nil : SearchAffixes(word, stems: own)
        let lists = [keys, affixes?.forms ?? [], affixes?.bases ?? [], affixes?.heads ?? []].map {
            SQLValue.textArray(Array($0))
        }
        return Statement(
            Self.formsQuery,
            lists + [.text(keys.map { "'\($0)'" }.joined(separator: "|")), .text(affixes?.suffixes ?? "")])
    }

    /// Those of these words that occur anywhere. The caller must not show one before it has found it in a place that the asker can read.
    static func known(among words: Set<String>, in database: Database) async throws(StoreError) -> [String] {
        try await database.lookUp(Statement(knownQuery, [.textArray(Array(words))])).first?.texts(0) ?? []
    }

    /// Adds those of the words that the vocabulary lacks.
    /// - Parameters:
    ///   - words: each with an id at which it occurs.
    ///   - unlisted: what the node's cache says of them.
    ///   - locking: statements to run first. They must take `SearchIndex.lock`, so that no word is dropped before the commit.
    /// - Returns: what the cache may note after the commit.
    static func complete(
        _ words: [String: MessageID], unlisted: (words: [String], version: Int64), stems: SearchStems,
        after locking: [Statement], in transaction: borrowing Transaction
    ) throws(StoreError) -> (words: [String], version: Int64) {
        var unsure = unlisted.words.filter { words[$0] != nil }
        let answers = try transaction.run(
            locking + [Statement(versionQuery), Statement(knownQuery, [.textArray(unsure)])])
        let version = try answers[locking.count].first?.int(0) ?? 0
        var known = answers[locking.count + 1]
        if version != unlisted.version {
            unsure = Array(words.keys)
            known = try transaction.run(Statement(knownQuery, [.textArray(unsure)]))
        }
        let present = Set(try known.first?.texts(0) ?? [])
        let missing = unsure.filter { !present.contains($0) }.compactMap { word in words[word].map { (word, $0) } }
        if !missing.isEmpty { try transaction.run(add(missing, stems: stems)) }
        return (unsure, version)
    }

    /// Adds these words, each with an id at which it occurs.
    static func add(_ words: [(word: String, id: MessageID)], stems: SearchStems, mayExist: Bool = false) -> Statement {
        let keys = words.map { word, _ in
            // Most languages agree, and a set costs more than these few comparisons. Postgres drops the repeats that remain.
            var distinct: [SearchStems.Stem] = []
            for stem in stems.stems(of: word) where !distinct.contains(where: { $0.text == stem.text }) {
                distinct.append(stem)
            }
            return distinct.map(\.plain).filter { $0 != word && !$0.isEmpty }.map { "'\($0)'" }.joined(separator: " ")
        }
        return Statement(
            mayExist ? mergeQuery : addQuery, [.textArray(words.map(\.word)), .textArray(keys), .ids(words.map(\.id))])
    }

    /// Drops the words and titles whose last entry has gone. Returns whether more removed entries may be waiting.
    static func forget(in database: Database) async throws(StoreError) -> Bool {
        let recent = SearchPeriods.tags(of: .lowest(atMilliseconds: Timestamp.now().milliseconds))[1]
        let statements = [
            Statement(MessageSearch.genericPlans), SearchIndex.lock, Statement(forgetQuery, [.text(recent)]),
        ]
        return try await database.transaction(statements, timeout: .seconds(120))[2].first?.integer(0) == removalLimit
    }

    // A compound has at least three letters before its ending, and seven in all.
    private static let formsQuery = PreparedQuery(
        "search.forms",
        """
        SELECT ARRAY(SELECT word FROM search_words WHERE word = ANY ($1)) || ARRAY(
                SELECT word FROM search_words WHERE $5 <> '' AND stems @@ $5::tsquery ORDER BY added, word LIMIT \(formLimit)),
            ARRAY(SELECT word FROM search_words WHERE word = ANY ($2)) || ARRAY(
                SELECT word FROM unnest($3) base CROSS JOIN LATERAL (
                    SELECT word, added FROM search_words WHERE word > base AND word < base || chr(1114111) OFFSET 0) w
                WHERE substr(word, length(base) + 1) ~ $6 ORDER BY added, word LIMIT \(formLimit)),
            ARRAY(
                SELECT word FROM unnest($4) head CROSS JOIN LATERAL (
                    SELECT word, added FROM search_words
                    WHERE reverse(word) > reverse(head) AND reverse(word) < reverse(head) || chr(1114111) AND length(word) >= 7 AND word < '{'
                    OFFSET 0) w
                WHERE length(word) >= length(head) + 3 ORDER BY added, word LIMIT \(formLimit))
        """, [.textArray, .textArray, .textArray, .textArray, .text, .text])

    private static let knownQuery = PreparedQuery(
        "search.known", "SELECT ARRAY(SELECT word FROM search_words WHERE word = ANY ($1))", [.textArray])

    private static let addQuery = PreparedQuery(
        "search.addWords",
        """
        INSERT INTO search_words (word, stems, message_id)
        SELECT word, stems::tsvector, id FROM unnest($1, $2, $3) AS w (word, stems, id)
        """, [.textArray, .textArray, .int8Array])

    // The clause costs almost half as much again.
    private static let mergeQuery = PreparedQuery(
        "search.mergeWords", addQuery.sql + " ON CONFLICT DO NOTHING", addQuery.parameterTypes)

    private static let versionQuery = PreparedQuery(
        "search.wordsVersion", "SELECT version FROM search_words_version WHERE id")

    // Only a word that has lost the entry which it names is looked for. A recent entry is cheap to find, and retention takes it last.
    private static let forgetQuery = PreparedQuery(
        "search.forget",
        """
        WITH removed AS (
            DELETE FROM search_removed WHERE id = ANY (ARRAY(SELECT id FROM search_removed ORDER BY id LIMIT \(removalLimit))) RETURNING *
        ), orphans AS MATERIALIZED (
            SELECT word, coalesce(
                (SELECT message_id FROM search_entries WHERE terms @@ query AND terms @@ $1::tsquery LIMIT 1),
                (SELECT message_id FROM search_entries WHERE terms @@ query LIMIT 1),
                (SELECT channel_id FROM search_cursors WHERE title_terms @@ query LIMIT 1)) AS message_id
            FROM (
                SELECT DISTINCT lost AS word FROM removed r, unnest(r.words) lost
                WHERE (SELECT message_id FROM search_words WHERE word = lost) = r.message_id) lost,
                CAST(quote_literal(word) AS tsquery) query
        ), moved AS (
            UPDATE search_words w SET message_id = (SELECT message_id FROM orphans WHERE word = w.word)
            WHERE word = ANY (ARRAY(SELECT word FROM orphans WHERE message_id IS NOT NULL))
        ), gone AS (
            DELETE FROM search_words WHERE word = ANY (ARRAY(SELECT word FROM orphans WHERE message_id IS NULL))
        )
        SELECT count(*), index_titles(array_agg(channel_id) || array_agg(message_id)) IS NULL FROM removed
        """, [.text])
}
