/// The stems of some words by Postgres's Snowball stemmers.
///
/// A stem counts only in a text that may be in its language. Otherwise `hate`, whose German stem is `hat`, would find every English hat.
struct SearchStems {
    /// The raw values are in stored entries.
    enum Language: String, CaseIterable {
        case english = "en"
        case german = "de"
        case spanish = "es"
        case french = "fr"
        case portuguese = "pt"
        case italian = "it"
        case dutch = "nl"
        case swedish = "sv"
        case danish = "da"
        case norwegian = "no"
        case finnish = "fi"
        case hungarian = "hu"
        case turkish = "tr"
        case russian = "ru"
        case greek = "el"
        case armenian = "hy"
        case arabic = "ar"
        case hindi = "hi"
        case tamil = "ta"

        /// An entry has this if its text seems to be in the language.
        var tag: String { "~" + rawValue }
    }

    /// The tags that say what else is known of a text's language.
    enum Hint: String {
        /// No language has two stop words in it.
        case uncertain = "~"
        /// It has accented Latin letters, or the stop words of another language than English.
        case foreign = "~~"
    }

    struct Stem: Equatable {
        let language: Language
        /// With its accents.
        let text: String

        var plain: String { SearchFolding.plain(SearchFolding.withoutAccents(text)) }

        /// How an entry holds it.
        var term: String { language.tag + SearchFolding.withoutAccents(text) }

        /// It counts in texts with one of these tags, or in all if there is none. English turns up everywhere. The likely languages'
        /// long stems seldom collide, and their shorter ones count if the stop words say little.
        var tags: [String] {
            guard language != .english, latin.contains(language) else { return [] }
            guard likely.contains(language), text.utf8.count >= 4 else { return [language.tag] }
            return text.utf8.count >= 8 ? [] : [language.tag, Hint.uncertain.rawValue]
        }
    }

    private struct Script {
        let letters: ClosedRange<UInt32>
        let languages: [Language]
        let query: PreparedQuery

        init(_ letters: ClosedRange<UInt32>, _ languages: [Language]) {
            self.letters = letters
            self.languages = languages
            let stems = languages.map { "coalesce((ts_lexize('\($0)_stem', word))[1], '')" }.joined(separator: ", ")
            query = PreparedQuery(
                "search.stems.\(letters.lowerBound)", "SELECT word, ARRAY[\(stems)] FROM unnest($1) word", [.textArray])
        }
    }

    private static let languages = Language.allCases
    /// Those for which Postgres has stop words, by which they are told apart.
    private static let latin: [Language] = [
        .english, .german, .spanish, .french, .portuguese, .italian, .dutch, .swedish, .danish, .norwegian, .finnish,
        .hungarian, .turkish,
    ]
    /// The web client's languages. They are tried where a text's own is uncertain.
    private static let likely: [Language] = [.german, .spanish, .french, .portuguese]
    private static let scripts = [
        Script(0x61...0x24F, latin), Script(0x370...0x3FF, [.greek]), Script(0x400...0x4FF, [.russian]),
        Script(0x530...0x58F, [.armenian]), Script(0x600...0x6FF, [.arabic]), Script(0x900...0x97F, [.hindi]),
        Script(0xB80...0xBFF, [.tamil]),
    ]
    /// Words of one query, which keeps it far from its timeout.
    private static let batchSize = 5_000

    /// Those of one word. A stop word's stem is empty. A language is its index in `languages`, because hashing it is slow.
    private typealias Stems = [(language: Int, stem: String)]

    /// By spelling.
    private var stems: [String: Stems] = [:]

    /// Stems the words as they are spelled, and in their plain form.
    init(of words: some Sequence<SearchWords.Word>, in database: Database) async throws(StoreError) {
        var spellings: Set<String> = []
        for word in words { if let spelling = word.spelling { spellings.formUnion([spelling, word.plain]) } }
        try await add(spellings, in: database)
    }

    mutating func add(_ spellings: Set<String>, in database: Database) async throws(StoreError) {
        let missing = spellings.filter { stems[$0] == nil }
        for script in Self.scripts {
            let wanted = missing.filter { script.letters.contains($0.unicodeScalars.first?.value ?? 0) }.map(
                Optional.init)
            let languages = script.languages.compactMap { Self.languages.firstIndex(of: $0) }
            for start in stride(from: 0, to: wanted.count, by: Self.batchSize) {
                let batch = Array(wanted[start...].prefix(Self.batchSize))
                for row in try await database.run(Statement(script.query, [.textArray(batch)])) {
                    stems[try row.text(0)] = zip(languages, try row.texts(1)).map { ($0, $1) }
                }
            }
        }
    }

    /// A spelling's stem in each language of its script in which it is no stop word.
    func stems(of spelling: String) -> [Stem] {
        (stems[spelling] ?? []).filter { !$0.stem.isEmpty }.map {
            Stem(language: Self.languages[$0.language], text: $0.stem)
        }
    }

    func isEnglishStopWord(_ word: SearchWords.Word) -> Bool {
        self[word].contains { $0.stem.isEmpty && Self.languages[$0.language] == .english }
    }

    /// The tags for the language of one text: those with the most stop words in it, and the hints.
    func tags(ofText words: [SearchWords.Word]) -> [String] {
        let stems = words.map { self[$0] }
        guard stems.contains(where: { $0.count > 1 }) else { return [] }
        let votes = stopWordCounts(stems)
        let most = votes.max() ?? 0
        let leading = zip(Self.languages, votes).filter { $1 == most }.map(\.0)
        let hasAccents = zip(words, stems).contains {
            $1.count > 1 && $0.spelling?.utf8.contains { $0 >= 0x80 } == true
        }
        var tags = most < 2 ? [Hint.uncertain.rawValue] : []
        if !leading.contains(.english) { return tags + leading.map(\.tag) + [Hint.foreign.rawValue] }
        // English shares its shortest stop words with languages that Postgres has no list for: "to", "i" and "on" are Polish too.
        let hasLongStopWord = words.contains { $0.text.utf8.count > 2 && isEnglishStopWord($0) }
        if hasAccents ? hasLongStopWord && most >= 2 : hasLongStopWord || most >= 2 {
            tags.append(Language.english.tag)
        } else if hasAccents {
            tags.append(Hint.foreign.rawValue)
        }
        return tags
    }

    /// Leaves out the stop words of English, and those of the text's language if it has two of them.
    func withoutStopWords(_ words: [SearchWords.Word]) -> [SearchWords.Word] {
        let votes = stopWordCounts(words.map { self[$0] })
        let most = max(2, votes.max() ?? 0)
        return words.filter { word in
            !self[word].contains { language, stem in
                stem.isEmpty && (Self.languages[language] == .english || votes[language] == most)
            }
        }
    }

    private func stopWordCounts(_ words: [Stems]) -> [Int] {
        var counts = [Int](repeating: 0, count: Self.languages.count)
        for stems in words {
            for (language, stem) in stems where stem.isEmpty { counts[language] += 1 }
        }
        return counts
    }

    private subscript(word: SearchWords.Word) -> Stems { word.spelling.flatMap { stems[$0] } ?? [] }
}
