import NIOConcurrencyHelpers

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

    /// Those of one word. A language is its index in `languages`, because hashing it is slow.
    struct Stems {
        /// A stop word's stem is empty.
        let all: [(language: Int, stem: String)]
        /// The languages in which it is a stop word. Each word of each text is asked for them.
        let stopLanguages: [Int]

        init(_ all: [(language: Int, stem: String)]) {
            self.all = all
            stopLanguages = all.filter(\.stem.isEmpty).map(\.language)
        }

        /// Only this script has several languages.
        var isLatin: Bool { all.count > 1 }
        var isEnglishStopWord: Bool { stopLanguages.contains { languages[$0] == .english } }
    }

    /// By spelling.
    private var stems: [String: Stems] = [:]

    /// Stems the words as they are spelled, and in their plain form.
    init(of words: some Sequence<SearchWords.Word>, in database: Database) async throws(StoreError) {
        try await add(Self.spellings(of: words), in: database)
    }

    /// Stems spellings with a cache. A search must not use the node's, or its speed would tell what others have written.
    init(of spellings: [String], cache: NIOLockedValueBox<SearchWordCache>, in database: Database)
        async throws(StoreError)
    {
        var missing: Set<String> = []
        stems = cache.withLockedValue { cache in
            var known = [String: Stems](minimumCapacity: spellings.count)
            for spelling in spellings {
                if let found = cache.stems.find(spelling) { known[spelling] = found } else { missing.insert(spelling) }
            }
            return known
        }
        try await add(missing, in: database)
        cache.withLockedValue { [stems] cache in
            for spelling in missing { if let found = stems[spelling] { cache.stems.insert(found, for: spelling) } }
        }
    }

    private static func spellings(of words: some Sequence<SearchWords.Word>) -> Set<String> {
        var spellings: Set<String> = []
        for word in words {
            guard let spelling = word.spelling else { continue }
            spellings.insert(spelling)
            if word.plain != spelling { spellings.insert(word.plain) }
        }
        return spellings
    }

    mutating func add(_ spellings: Set<String>, in database: Database) async throws(StoreError) {
        let missing = Array(spellings).filter { stems[$0] == nil }
        for script in Self.scripts {
            let wanted = missing.filter { script.letters.contains($0.unicodeScalars.first?.value ?? 0) }.map(
                Optional.init)
            let languages = script.languages.compactMap { Self.languages.firstIndex(of: $0) }
            for start in stride(from: 0, to: wanted.count, by: Self.batchSize) {
                let batch = Array(wanted[start...].prefix(Self.batchSize))
                for row in try await database.run(Statement(script.query, [.textArray(batch)])) {
                    stems[try row.text(0)] = Stems(zip(languages, try row.texts(1)).map { ($0, $1) })
                }
            }
        }
    }

    /// A spelling's stem in each language of its script in which it is no stop word.
    func stems(of spelling: String) -> [Stem] {
        (stems[spelling]?.all ?? []).filter { !$0.stem.isEmpty }.map {
            Stem(language: Self.languages[$0.language], text: $0.stem)
        }
    }

    func isEnglishStopWord(_ word: SearchWords.Word) -> Bool { self[word]?.isEnglishStopWord == true }

    /// The tags for the language of one text: those with the most stop words in it, and the hints.
    func tags(ofText words: ArraySlice<SearchWords.Word>) -> [String] {
        var votes = Self.noVotes
        var (hasLatin, hasAccents, hasLongStopWord) = (false, false, false)
        // By index, because copying a word costs more than all that is done with it here.
        for index in words.indices {
            guard let spelling = words[index].spelling, let found = stems[spelling] else { continue }
            for language in found.stopLanguages { votes[language] += 1 }
            if found.isEnglishStopWord, words[index].text.utf8.count > 2 { hasLongStopWord = true }
            guard found.isLatin else { continue }
            hasLatin = true
            if spelling.utf8.contains(where: { $0 >= 0x80 }) { hasAccents = true }
        }
        guard hasLatin else { return [] }
        let most = votes.max() ?? 0
        let leading = zip(Self.languages, votes).filter { $1 == most }.map(\.0)
        var tags = most < 2 ? [Hint.uncertain.rawValue] : []
        if !leading.contains(.english) { return tags + leading.map(\.tag) + [Hint.foreign.rawValue] }
        // English shares its shortest stop words with languages that Postgres has no list for: "to", "i" and "on" are Polish too.
        if hasAccents ? hasLongStopWord && most >= 2 : hasLongStopWord || most >= 2 {
            tags.append(Language.english.tag)
        } else if hasAccents {
            tags.append(Hint.foreign.rawValue)
        }
        return tags
    }

    /// Leaves out the stop words of English, and those of the text's language if it has two of them.
    func withoutStopWords(_ words: [SearchWords.Word]) -> [SearchWords.Word] {
        let stopLanguages = words.map { self[$0]?.stopLanguages ?? [] }
        var votes = Self.noVotes
        for language in stopLanguages.joined() { votes[language] += 1 }
        let most = max(2, votes.max() ?? 0)
        return zip(words, stopLanguages).filter { _, languages in
            !languages.contains { Self.languages[$0] == .english || votes[$0] == most }
        }.map(\.0)
    }

    private static let noVotes = [Int](repeating: 0, count: languages.count)

    private subscript(word: SearchWords.Word) -> Stems? { word.spelling.flatMap { stems[$0] } }
}
