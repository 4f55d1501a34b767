/// Emoji of Unicode as text: which text is one, and how it is written (UTS #51). Without a table of all sequences: of several
/// pictures joined into one only the parts are looked at.
enum UnicodeEmoji {
    /// The most bytes of UTF-8 of one emoji; the longest of the standard has half as many.
    static let byteLimit = 64

    /// The text as keyboards write it. U+FE0F asks for the coloured picture: it stands behind each part that is a plain sign
    /// without it, and nowhere else. So a heart is one heart, whether or not its sender wrote U+FE0F.
    static func qualified(_ text: String) -> String {
        var written = String.UnicodeScalarView()
        var rest = text.unicodeScalars.filter { !isPresentationSelector($0) }[...]
        while let scalar = rest.popFirst() {
            written.append(scalar)
            guard scalar.isPlainSign || (scalar.isKeycapBase && rest.first == keycap) else { continue }
            if rest.first?.properties.isEmojiModifier != true { written.append(colourSelector) }
        }
        return String(written)
    }

    /// One grapheme cluster, short, that holds a scalar of the emoji properties: a picture, a flag, or a keycap.
    static func isPlausible(_ text: String) -> Bool {
        guard !text.isEmpty, text.utf8.count <= byteLimit, text.count == 1 else { return false }
        let scalars = text.unicodeScalars
        let isKeycap = scalars.contains(keycap)
        // Digits, `#` and `*` have the property too; they are emoji in keycaps only.
        return scalars.contains { $0.properties.isEmoji && (!$0.isKeycapBase || isKeycap) }
    }

    /// Whether clients have a picture for it. - Parameter text: as `qualified` writes it.
    static func exists(_ text: String) -> Bool {
        let scalars = Array(text.unicodeScalars)
        guard isPlausible(text), let first = scalars.first else { return false }
        if first.isKeycapBase { return scalars.count == 3 && scalars[1...] == [colourSelector, keycap] }
        if first.isRegionalIndicator { return isFlag(scalars) }
        if scalars.last == tagEnd { return flagsOfRegions.contains(text) }
        return scalars.split(separator: joiner, omittingEmptySubsequences: false).allSatisfy(isPicture)
    }

    /// A letter in a box, or two that name a country.
    private static func isFlag(_ scalars: [Unicode.Scalar]) -> Bool {
        guard scalars.count == 2 else { return scalars.count == 1 }
        return countries[scalars[0]]?.contains(scalars[1]) ?? false
    }

    /// A picture, in the colour of a skin where it has one.
    private static func isPicture(_ part: ArraySlice<Unicode.Scalar>) -> Bool {
        var rest = part
        guard let base = rest.popFirst(), base.properties.isEmoji, !base.isKeycapBase, !base.isRegionalIndicator else {
            return false
        }
        if base.properties.isEmojiModifierBase, rest.first?.properties.isEmojiModifier == true { rest.removeFirst() }
        if rest.first == colourSelector { rest.removeFirst() }
        return rest.isEmpty
    }

    private static let colourSelector: Unicode.Scalar = "\u{FE0F}"
    private static let keycap: Unicode.Scalar = "\u{20E3}"
    private static let joiner: Unicode.Scalar = "\u{200D}"
    private static let tagEnd: Unicode.Scalar = "\u{E007F}"
    private static let flagsOfRegions: Set = ["🏴󠁧󠁢󠁥󠁮󠁧󠁿", "🏴󠁧󠁢󠁳󠁣󠁴󠁿", "🏴󠁧󠁢󠁷󠁬󠁳󠁿"]

    private static func isPresentationSelector(_ scalar: Unicode.Scalar) -> Bool {
        scalar == colourSelector || scalar == "\u{FE0E}"
    }

    /// The flags of Unicode 16: the first letter of a country's code, and which may follow it.
    private static let countries: [Unicode.Scalar: Set<Unicode.Scalar>] = {
        let rows = """
            ACDEFGILMOQRSTUWXZ BABDEFGHIJLMNOQRSTVWYZ CACDFGHIKLMNOPQRUVWXYZ DEGJKMOZ EACEGHRSTU FIJKMOR
            GABDEFGHILMNPQRSTUWY HKMNRTU ICDELMNOQRST JEMOP KEGHIMNPRWYZ LABCIKRSTUVY MACDEFGHKLMNOPQRSTUVWXYZ
            NACEFGILOPRUZ OM PAEFGHKLMNRSTWY QA REOSUW SABCDEGHIJKLMNORSTVXYZ TACDFGHJKLMNORTVWZ UAGMNSYZ VACEGINU WFS
            XK YET ZAMW
            """
        var countries: [Unicode.Scalar: Set<Unicode.Scalar>] = [:]
        for row in rows.split(whereSeparator: \.isWhitespace) {
            let letters = row.utf8.compactMap { Unicode.Scalar(0x1F1E6 + UInt32($0) - 65) }
            countries[letters[0]] = Set(letters.dropFirst())
        }
        return countries
    }()
}

extension Unicode.Scalar {
    /// A sign that is text until a selector makes it a picture.
    fileprivate var isPlainSign: Bool {
        value > 0x7F && properties.isEmoji && !properties.isEmojiPresentation
    }

    /// True for a character that can be the base of a keycap.
    fileprivate var isKeycapBase: Bool { value <= 0x7F && properties.isEmoji }

    fileprivate var isRegionalIndicator: Bool { (0x1F1E6...0x1F1FF).contains(value) }
}
