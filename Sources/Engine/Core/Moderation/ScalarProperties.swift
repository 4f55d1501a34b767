/// What `\p{…}` asks about a character: its general category, and whether it is an emoji.
///
/// Filters ignore case, so the three cased categories are one. Those of invisible characters are missing, because filters remove them.
struct ScalarProperties: OptionSet, Sendable {
    let rawValue: UInt32

    /// Rust's names, in lower case and without separators. A category's bit is its place here.
    private static let categories: [(short: String, long: String)] = [
        ("lc", "casedletter"), ("lm", "modifierletter"), ("lo", "otherletter"), ("mn", "nonspacingmark"),
        ("mc", "spacingmark"), ("me", "enclosingmark"), ("nd", "decimalnumber"), ("nl", "letternumber"),
        ("no", "othernumber"), ("pc", "connectorpunctuation"), ("pd", "dashpunctuation"), ("ps", "openpunctuation"),
        ("pe", "closepunctuation"), ("pi", "initialpunctuation"), ("pf", "finalpunctuation"),
        ("po", "otherpunctuation"), ("sm", "mathsymbol"), ("sc", "currencysymbol"), ("sk", "modifiersymbol"),
        ("so", "othersymbol"), ("zs", "spaceseparator"), ("zl", "lineseparator"), ("zp", "paragraphseparator"),
    ]
    private static let aliases = [
        "letter": "l", "mark": "m", "number": "n", "punctuation": "p", "symbol": "s", "separator": "z", "lu": "lc",
        "ll": "lc", "lt": "lc", "uppercaseletter": "lc", "lowercaseletter": "lc", "titlecaseletter": "lc",
    ]
    private static let emoji = Self(rawValue: 1 << 23)
    private static let emojiPresentation = Self(rawValue: 1 << 24)
    /// Emoji without digits, flags' letters and skin tones. Unicode's Extended_Pictographic also has unassigned code points.
    private static let pictographic = Self(rawValue: 1 << 25)
}

extension ScalarProperties {
    /// Nil for a name that is unknown here, such as a script's.
    init?(name written: String) {
        let plain = written.lowercased().filter { !" _-".contains($0) }
        let name = Self.aliases[plain] ?? plain
        switch name {
        case "emoji": self = Self.emoji
        case "emojipresentation": self = Self.emojiPresentation
        case "extendedpictographic": self = Self.pictographic
        default:
            var bits: UInt32 = 0
            for (place, category) in Self.categories.enumerated()
            where [category.short, category.long, String(category.short.prefix(1))].contains(name) {
                bits |= 1 << UInt32(place)
            }
            guard bits != 0 else { return nil }
            self.init(rawValue: bits)
        }
    }

    init(of scalar: Unicode.Scalar) {
        let facts = scalar.properties
        self.init(rawValue: Self.place(of: facts.generalCategory).map { 1 << $0 } ?? 0)
        guard facts.isEmoji else { return }
        insert(Self.emoji)
        if facts.isEmojiPresentation { insert(Self.emojiPresentation) }
        if !scalar.isASCII, !facts.isEmojiModifier, !(0x1F1E6...0x1F1FF).contains(scalar.value) {
            insert(Self.pictographic)
        }
    }

    private static func place(of category: Unicode.GeneralCategory) -> UInt32? {
        switch category {
        case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter: 0
        case .modifierLetter: 1
        case .otherLetter: 2
        case .nonspacingMark: 3
        case .spacingMark: 4
        case .enclosingMark: 5
        case .decimalNumber: 6
        case .letterNumber: 7
        case .otherNumber: 8
        case .connectorPunctuation: 9
        case .dashPunctuation: 10
        case .openPunctuation: 11
        case .closePunctuation: 12
        case .initialPunctuation: 13
        case .finalPunctuation: 14
        case .otherPunctuation: 15
        case .mathSymbol: 16
        case .currencySymbol: 17
        case .modifierSymbol: 18
        case .otherSymbol: 19
        case .spaceSeparator: 20
        case .lineSeparator: 21
        case .paragraphSeparator: 22
        default: nil
        }
    }
}
