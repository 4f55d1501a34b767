/// One Unicode scalar of a text, with all that filters ask about it. Unicode's tables are slow, so they are read once.
struct Letter: Sendable, Equatable {
    struct Classes: OptionSet, Sendable {
        let rawValue: UInt8

        static let digit = Classes(rawValue: 1)
        static let space = Classes(rawValue: 2)
        /// `\w`.
        static let word = Classes(rawValue: 4)
        /// Two of these in a row belong to one word.
        static let joining = Classes(rawValue: 8)
    }

    let written: Unicode.Scalar
    let folded: Unicode.Scalar
    /// Empty for ASCII, for which a `ScalarSet` has a table.
    let properties: ScalarProperties
    let classes: Classes
    /// Markdown was removed before it. That may have been shown, so a word may begin or end here.
    var followsMarkup = false

    /// Nil for an invisible character.
    init?(_ scalar: Unicode.Scalar) {
        guard !scalar.isInvisible else { return nil }
        written = scalar
        folded = scalar.folded
        properties = folded.isASCII ? [] : ScalarProperties(of: folded)
        classes = folded.classes
    }

    var isSpace: Bool { classes.contains(.space) }
}

extension [Letter] {
    init(of text: String) { self = text.unicodeScalars.compactMap(Letter.init) }

    func excerpt(_ range: Range<Int>) -> String { String(String.UnicodeScalarView(self[range].lazy.map(\.written))) }

    /// Whether a word may begin or end before this position.
    func isWordEdge(_ index: Int) -> Bool {
        index == 0 || index == count || self[index].followsMarkup
            || !self[index - 1].classes.intersection(self[index].classes).contains(.joining)
    }
}

extension Unicode.Scalar {
    var folded: Unicode.Scalar {
        if isASCII { return value >= 0x41 && value <= 0x5A ? Unicode.Scalar(UInt8(value + 0x20)) : self }
        if value >= 0xFF01, value <= 0xFF5E { return Unicode.Scalar(UInt8(value - 0xFEE0)).folded }
        if value == 0x3C2 { return "σ" }
        return properties.changesWhenLowercased ? properties.lowercaseMapping.unicodeScalars.first ?? self : self
    }

    var isAlphanumeric: Bool { isDigit || isLetter }

    var isOfHost: Bool { isAlphanumeric || self == "-" || self == "." }

    var classes: Letter.Classes {
        if isSpace { return .space }
        let isDigit = isDigit
        guard isDigit || isLetter else { return self == "_" ? .word : [] }
        // Thai, Lao, Chinese and Japanese have no spaces, so a word may end at any of their letters.
        let standsAlone = value >= 0xE00 && value <= 0xEFF || value >= 0x3000 && value <= 0x9FFF || value >= 0x20000
        return Letter.Classes.word.union(isDigit ? .digit : []).union(standsAlone ? [] : .joining)
    }

    private var isSpace: Bool { isASCII ? value == 0x20 || value >= 9 && value <= 13 : properties.isWhitespace }

    private var isDigit: Bool { isASCII ? value >= 0x30 && value <= 0x39 : properties.numericType == .decimal }

    private var isLetter: Bool { isASCII ? value | 0x20 >= 0x61 && value | 0x20 <= 0x7A : properties.isAlphabetic }

    /// Control characters, the marks of annotations, and what Unicode lets programs pass over.
    fileprivate var isInvisible: Bool {
        if value < 0xA0 { return (value < 0x20 || value >= 0x7F) && !isSpace }
        return value >= 0xFFF9 && value <= 0xFFFC || properties.isDefaultIgnorableCodePoint
    }
}
