/// What one phrase of a query matches, both as a `tsquery` for the index and as a test of a text's words for highlights.
struct SearchPattern: Sendable {
    /// The terms that may stand at one position.
    private struct Slot {
        let word: SearchWords.Word
        let isPrefix: Bool
        let forms: [SearchVocabulary.Form]
        /// An entry has a word's stem if the vocabulary cannot derive it.
        let stems: [SearchStems.Stem]
        private let plains: Set<String>

        init(
            word: SearchWords.Word, isPrefix: Bool = false, forms: [SearchVocabulary.Form] = [],
            stems: [SearchStems.Stem] = []
        ) {
            (self.word, self.isPrefix, self.forms, self.stems) = (word, isPrefix, forms, stems)
            plains = Set(forms.map(\.word) + [word.plain])
        }

        func matches(_ other: SearchWords.Word) -> Bool {
            if isPrefix { return other.plain.utf8.starts(with: word.plain.utf8) }
            if plains.contains(other.plain) { return true }
            // Without Postgres, the stem of an accented word can only be guessed.
            return other.spelling != nil && other.spelling != other.plain
                && stems.contains {
                    $0.text.count >= 4 && other.plain.hasPrefix($0.plain) && other.plain.count <= $0.text.count + 4
                }
        }
    }

    private static let quotedRoles: [SearchTerms.Role] = [.whole, .plain]

    let term: MessageSearch.Term
    private var slots: [Slot]
    /// Other ways to cut the phrase into words: `rtx 4090` for `RTX4090`, and the reverse.
    private var variants: [[SearchWords.Word]] = []
    private var respellings: [SearchPattern] = []

    init(_ phrase: SearchExpression.Phrase, in vocabulary: SearchVocabulary) {
        self.init(phrase.words, of: phrase.term, in: vocabulary)
        respellings = phrase.respellings.map { SearchPattern($0, of: phrase.term, in: vocabulary) }
    }

    private init(_ words: [SearchWords.Word], of term: MessageSearch.Term, in vocabulary: SearchVocabulary) {
        self.term = term
        slots = words.map { word in
            term.isQuoted
                ? Slot(word: word)
                : Slot(
                    word: word, forms: vocabulary.forms(of: word, byAffixToo: !term.isExcluded),
                    stems: vocabulary.stems(of: word))
        }
        if term.isPrefix, let last = words.last { slots[slots.count - 1] = Slot(word: last, isPrefix: true) }
        guard !term.isQuoted, !term.isExcluded, !term.isPrefix, let first = words.first else { return }
        if words.count == 1, !first.runs.isEmpty {
            variants = [Array(first.runs.joined())]
            if first.runs.count > 1, first.runs.count < variants[0].count {
                variants.append(first.runs.map(SearchWords.Word.init(joining:)))
            }
        } else if words.count > 1, first.runs.map({ $0.map(\.text) }).first == ["v"], first.runs.count == 2 {
            variants = [first.runs[1] + words.dropFirst()]
        }
    }

    /// One word of a query, with its forms.
    init(_ word: SearchWords.Word, in vocabulary: SearchVocabulary) {
        self.init(SearchExpression.Phrase(term: .init(text: word.text), typed: "", words: [word]), in: vocabulary)
    }

    /// The `tsquery` for the entries that have the phrase.
    var query: String { query(checksLanguage: true) }

    /// The same for `ts_rank`, which would count tags as words.
    var rankedQuery: String { query(checksLanguage: false) }

    private func query(checksLanguage: Bool) -> String {
        // Quotes ask for whole words, and an exclusion takes no more than was typed.
        let roles: [SearchTerms.Role] = term.isExcluded ? [.whole] : term.isQuoted ? Self.quotedRoles : []
        func either(_ terms: [String], isPrefix: Bool = false) -> String {
            let marks = (isPrefix ? "*" : "") + roles.map(\.rawValue).joined()
            return "("
                + Set(terms).sorted().map { "'\($0)'" + (marks.isEmpty ? "" : ":" + marks) }.joined(separator: "|")
                + ")"
        }
        func terms(of slot: Slot, _ forms: [SearchVocabulary.Form]) -> String {
            let own = slot.word.pair.map { [$0] } ?? [slot.word.text, slot.word.plain]
            return either(own + slot.stems.map(\.term) + forms.map(\.word), isPrefix: slot.isPrefix)
        }
        // Tags have no position, so they stand beside the phrase.
        let checked = slots.filter { checksLanguage && $0.forms.contains { $0.condition != nil } }.map { slot in
            let groups = Dictionary(grouping: slot.forms) { $0.condition ?? "" }
            let conditional = groups.filter { !$0.key.isEmpty }.map { "\(either($1.map(\.word)))&(\($0))" }
            return "(" + ([terms(of: slot, groups[""] ?? [])] + conditional.sorted()).joined(separator: "|") + ")"
        }
        let phrase = slots.map { terms(of: $0, $0.forms) }.joined(separator: "<->")
        var ways = [((slots.count == 1 && !checked.isEmpty ? [] : [phrase]) + checked).joined(separator: "&")]
        for variant in variants {
            let words = variant.map { "'\($0.plain)'" }
            ways.append(words.joined(separator: "<->"))
            // The pieces of an identifier share its position.
            if slots.count == 1 { ways.append(words.joined(separator: "<0>")) }
        }
        ways += respellings.map { $0.query(checksLanguage: checksLanguage) }
        return "(" + ways.joined(separator: "|") + ")"
    }

    /// What the GIN index can tell of a `query`. It has neither positions nor roles, so only an entry itself shows those.
    static func indexed(_ query: String) -> String {
        let roles = quotedRoles.map(\.rawValue).joined()
        return query.replacing("<->", with: "&").replacing("<0>", with: "&").replacing("':" + roles, with: "'")
    }

    /// The patterns for the first words of a query. Each of these is compared with every word of a page, so they must be few.
    static func highlighted(_ patterns: [SearchPattern]) -> [SearchPattern] {
        var left = 32
        return patterns.compactMap { pattern in
            guard left > 0, !pattern.term.isExcluded else { return nil }
            var kept = pattern
            kept.slots = Array(pattern.slots.prefix(left))
            kept.variants = pattern.variants.map { Array($0.prefix(left)) }
            kept.respellings = pattern.respellings.filter { $0.slots.count <= left }
            left -= kept.variants.map(\.count).reduce(kept.slots.count, max)
            return kept
        }
    }

    /// The ranges at which it matches among the words of a text.
    func ranges(in words: [SearchWords.Word]) -> [Range<Int>] {
        func ranges(of slot: Slot, in word: SearchWords.Word) -> [Range<Int>] {
            if slot.matches(word) { return [word.range] }
            return (word.parts + (term.isQuoted ? [] : word.pieces)).filter(slot.matches).map(\.range)
        }
        var found = respellings.flatMap { $0.ranges(in: words) }
        for (number, way) in ([slots] + variants.map { $0.map { Slot(word: $0) } }).enumerated() {
            for start in words.indices {
                for stride in number > 0 && slots.count == 1 ? [1, 0] : [1]
                where start + stride * (way.count - 1) < words.count {
                    let matched = way.indices.lazy.map { ranges(of: way[$0], in: words[start + stride * $0]) }
                    if !matched.contains(where: \.isEmpty) { found += matched.joined() }
                }
            }
        }
        return found
    }
}

extension [SearchPattern] {
    /// The `tsquery` conditions that a hit meets.
    var conditions: [String] { map { ($0.term.isExcluded ? "!" : "") + $0.query } }
}
