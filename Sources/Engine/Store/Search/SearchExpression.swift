/// What a person typed into a search: words, `"phrases"`, `prefixes*`, and any of them `-excluded`.
struct SearchExpression {
    /// Each stemmed word is a dozen lookups in the index. Later words match only as they are written.
    private static let stemmedLimit = 16
    /// A prefix reads the entries of all words that begin with it. Shorter and later ones match as whole words.
    private static let shortestPrefix = 2
    private static let prefixLimit = 4

    /// Words that must follow each other.
    private struct Phrase {
        let words: [SearchWords.Word]
        let isQuoted: Bool
        let isExcluded: Bool
        var endsInPrefix = false
    }

    private var phrases: [Phrase] = []

    init(_ content: String) {
        // Phones and input methods write their own quotation marks.
        let parts = content.split(omittingEmptySubsequences: false) { "\"“”„«»＂「」".contains($0) }
        for (index, part) in parts.enumerated() {
            if index.isMultiple(of: 2) {
                for token in part.split(whereSeparator: \.isWhitespace) { append(token) }
            } else {
                let before = parts[index - 1].split(omittingEmptySubsequences: false, whereSeparator: \.isWhitespace)
                phrases.append(
                    Phrase(words: SearchWords.split(String(part)), isQuoted: true, isExcluded: before.last == "-"))
            }
        }
        phrases.removeAll(where: \.words.isEmpty)
    }

    private mutating func append(_ token: Substring) {
        // "-5" and "--force" are things that people look for.
        let isExcluded = token.first == "-" && token.dropFirst().first.map { $0 != "-" && !$0.isNumber } == true
        var phrase = Phrase(words: SearchWords.split(String(token)), isQuoted: false, isExcluded: isExcluded)
        phrase.endsInPrefix =
            token.last == "*" && phrase.words.last?.text.count ?? 0 >= Self.shortestPrefix
            && phrases.count(where: \.endsInPrefix) < Self.prefixLimit
        phrases.append(phrase)
    }

    var isEmpty: Bool { phrases.isEmpty }

    /// The words whose stems the queries need.
    var stemmed: [SearchWords.Word] {
        Array(phrases.filter { !$0.isQuoted }.flatMap(\.words).filter { $0.spelling != nil }.prefix(Self.stemmedLimit))
    }

    /// A `tsquery` for each phrase that a hit must have, and for each that it must not have.
    func queries(with stems: SearchStems) -> (wanted: [String], excluded: [String]) {
        var room = Self.stemmedLimit
        func query(of phrase: Phrase) -> String {
            let words = phrase.words.enumerated().map { index, word in
                if phrase.endsInPrefix, index == phrase.words.count - 1 { return "'\(word.text)':*" }
                let forms = phrase.isQuoted || room == 0 ? [] : stems.terms(ofSearched: word)
                if !forms.isEmpty { room -= 1 }
                return "(" + ([word.pair ?? word.text] + forms).map { "'\($0)'" }.joined(separator: "|") + ")"
            }
            return "(" + words.joined(separator: "<->") + ")"
        }
        return (phrases.filter { !$0.isExcluded }.map(query), phrases.filter(\.isExcluded).map(query))
    }
}
