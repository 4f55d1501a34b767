/// The stems of some words by Postgres's Snowball stemmers, and the terms that follow from them.
///
/// A stem's term names its language. Otherwise `hate`, whose German stem is `hat`, would find every English hat.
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

    init(of words: some Sequence<SearchWords.Word>, in database: Database) async throws(StoreError) {
        let spellings = Set(words.compactMap(\.spelling))
        for script in Self.scripts {
            let wanted = spellings.filter { script.letters.contains($0.unicodeScalars.first?.value ?? 0) }.map(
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

    /// The terms that a searched word may match. A search is too short to tell its language, so these are of all languages.
    func terms(ofSearched word: SearchWords.Word) -> [String] { terms(of: self[word]) { _ in 1 } }

    /// The terms under which each word of one text is stored.
    ///
    /// They are those of English, which turns up everywhere, and of the language with the most stop words in the text. The likely
    /// languages add their long stems, which seldom collide, and shorter ones if the stop words say little.
    func terms(ofText words: [SearchWords.Word]) -> [[String]] {
        let stems = words.map { self[$0] }
        let votes = stopWordCounts(stems)
        let most = votes.max() ?? 0
        let isEnglish = zip(Self.languages, votes).contains { $0 == .english && $1 == most }
        let shortest = zip(Self.languages, votes).map { language, count -> Int in
            if language == .english || !Self.latin.contains(language) || count == most && !isEnglish { return 1 }
            return Self.likely.contains(language) ? (most < 2 ? 4 : 8) : .max
        }
        return stems.map { terms(of: $0) { language in shortest[language] } }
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

    /// - Parameter shortest: how many bytes a stem of a language must have.
    private func terms(of stems: Stems, shortest: (Int) -> Int) -> [String] {
        var terms: [String] = []
        for (language, stem) in stems where stem.utf8.count >= shortest(language) {
            terms.append("~" + Self.languages[language].rawValue + SearchWords.fold(stem))
        }
        return terms
    }
}
