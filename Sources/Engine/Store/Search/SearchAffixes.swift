/// The forms that a searched word may take where Postgres's stemmers fall short. All of it is in plain letters (`SearchFolding.plain`).
///
/// The rules propose far more than exists. The vocabulary says which of their forms somebody has written.
struct SearchAffixes {
    /// Whole words.
    private(set) var forms: Set<String> = []
    /// Words that begin with one of these, and go on as `suffixes` says.
    private(set) var bases: Set<String> = []
    private(set) var suffixes = ""
    /// The endings of compounds.
    private(set) var heads: Set<String> = []

    /// - Parameter stems: those of the word.
    init(_ word: SearchWords.Word, stems: [SearchStems.Stem]) {
        let plain = word.plain
        guard let first = plain.unicodeScalars.first, plain.unicodeScalars.count >= 2 else { return }
        switch first.value {
        case 0x61...0x2AF: addLatin(plain, spelling: word.spelling ?? plain, stems: stems)
        case 0x400...0x52F:
            forms = Self.eastSlavic.forms(of: plain, fleeting: ["о", "е"], vowels: [("і", "о"), ("і", "е")])
        case 0x590...0x5FF: forms = Self.hebrew(plain)
        case 0x600...0x6FF: forms = Self.arabic(plain)
        // Scripts of India and the Caucasus, whose languages add endings. Hindi has a good stemmer.
        case 0x530...0x58F, 0x980...0xDFF, 0x10A0...0x10FF, 0x1200...0x139F:
            if plain.unicodeScalars.count >= 3 { (bases, suffixes) = ([plain], "^.{1,4}$") }
        default: break
        }
    }

    private mutating func addLatin(_ word: String, spelling: String, stems: [SearchStems.Stem]) {
        let vowels = [("ą", ("a", "e")), ("ę", ("e", "a")), ("ů", ("u", "o")), ("ia", ("a", "e")), ("í", ("i", "e"))]
        forms = Self.westSlavic.forms(
            of: word, fleeting: ["e", "ie"], vowels: vowels.filter { spelling.contains($0.0) }.map(\.1))
        // Turkish softens a last consonant and may drop the vowel before it: kitap, kitabı; şehir, şehri.
        bases = Set(
            [word]
                + word.replacingEnd(Self.pairs("k:g p:b t:d ir:r ul:l un:n il:l im:m iz:z ur:r")).filter {
                    $0.count >= 4
                })
        bases.formUnion(stems.filter { $0.language == .turkish && $0.text.count >= 5 }.map(\.plain))
        if word.count >= 4 { bases.formUnion(Self.finnishStems(of: word)) }
        suffixes = Self.agglutinated
        if word.count >= 3 { heads = Set(Self.compoundEndings.map { word + $0 }) }
    }

    /// Finnish changes the end of a stem, and weakens the consonants before its last vowel: muutos, muutoksen; valta, vallan.
    private static func finnishStems(of word: String) -> [String] {
        let changed = word.replacingEnd(
            pairs("us:ukse us:uks os:okse os:oks ys:ykse ys:yks us:ude us:ut ys:yde ys:yt si:de si:te nen:se nen:s"))
        guard let vowel = word.last, "aiou".contains(vowel) else { return changed }
        let front = String(word.dropLast())
        let weak = front.replacingEnd(pairs("kk:k pp:p tt:t nt:nn lt:ll rt:rr nk:ng mp:mm ht:hd it:id ut:ud"))
        return changed + weak.map { $0 + String(vowel) }
            + ([front] + weak).flatMap { [$0 + "oj", $0 + "oi", $0 + "ej", $0 + "ei"] }
    }

    /// The endings of Turkish, Finnish and Hungarian nouns: number, possessor and case, in that order.
    private static let agglutinated = """
        ^((l[ae]r)?([iu]?[mn]([iu]z)?|s?[iu])?(n?[dt][ae]n?|n?[dt][ae]ki(ler)?|[yn]?[aeiu]|n?[iu]n|y?l[ae])?([dt][iu]r|y?[dt][iu]|y?m[iu]s|y?s[ae]|y?[iu][mz])?\
        |[ei]?(n|t|t?a|ssa|sta|ll[ae]|lta|na|ksi|[aeiouy]n|h[aeiou]n|seen|j?en|den|ja)?(ni|si|nsa|mme|nne)?(kin)?\
        |([aeo]?k|j?[ae]i?|i|[aeo]?[md]|u?nk|j?uk)?([aeo]?t|n[ae]k|b[ae]n?|[brt]ol|[eo]?n|r[ae]|n[ae]l|h[eo]z|[b-z][ae]l|ert|ig|kent)?)$
        """

    /// The commonest of German, Dutch, Scandinavian, Finnish and Hungarian nouns.
    private static let compoundEndings =
        [""]
        + list(
            "e n en s es er ern ns nen se t et a ar or na ne ene erne erna arna orna ssa sta lla lle ja ok ek ak ot at ban ben nak nek ra re"
        )

    /// A language whose nouns change their ending, and with it the end of their stem.
    private struct Declension {
        let endings: [String]
        /// What the end of a stem becomes before some endings.
        let changes: [(String, String)]
        /// The endings that follow a changed stem.
        let softEndings: [String]

        func forms(of word: String, fleeting: [String], vowels: [(String, String)]) -> Set<String> {
            let stripped = word.replacingEnd(endings.map { ($0, "") })
            let stems = ([word] + stripped).filter { $0.count >= 3 }
            var changed: [String] = []
            var forms = Set(stripped.filter { $0.utf8.count >= 4 && $0.count >= 3 })
            for stem in stems {
                let (front, last) = (String(stem.dropLast()), String(stem.suffix(1)))
                changed += front.replacingEnd(vowels + vowels.map { ($1, $0) }).map { $0 + last }
                // A vowel before the last consonant comes and goes: ojciec, ojca; matka, matek.
                if stem == word {
                    changed += front.replacingEnd(fleeting.map { ($0, "") }).map { $0.hasSuffix(last) ? $0 : $0 + last }
                        .filter { $0.count >= 3 }
                } else {
                    forms.formUnion(fleeting.map { front + $0 + last } + changed.filter { $0.count >= 3 })
                }
            }
            for stem in stems + changed {
                forms.formUnion(endings.map { stem + $0 })
                for soft in stem.replacingEnd(changes) { forms.formUnion(softEndings.map { soft + $0 }) }
            }
            return forms
        }
    }

    /// Polish, Czech, Slovak and the South Slavic languages.
    private static let westSlavic = Declension(
        endings: list(
            "a e i o u y ia ie iu em om ow ou ov mi ach ami ech ich iem iom owi ovi ove owie um ym ych ymi ego emu ej eho ima ama"
        ),
        changes: pairs("t:ci d:dzi r:rz k:c g:dz st:sci ch:sz ch:s h:z zd:zdzi t:c"),
        softEndings: list("e i y ich") + [""])

    /// Ukrainian, Russian, Belarusian, Bulgarian and Serbian. Their й and ї have lost their accents.
    private static let eastSlavic = Declension(
        endings: list(
            "а я у ю і и е є о ь ы ою ею єю ом ем єм ам ям ах ях ів ов ев еи ові еві ами ями ьми ого ому их им ими ии іи оі та то те ът ите ата"
        ),
        changes: pairs("к:ц г:з х:с"), softEndings: list("і и"))

    private static func hebrew(_ word: String) -> Set<String> {
        let finals = pairs("ך:כ ם:מ ן:נ ף:פ ץ:צ")
        let words = [word] + (word.hasPrefix("ה") && word.count > 4 ? [String(word.dropFirst())] : [])
        var forms = Set(words)
        for word in words {
            let singulars = word.count > 4 ? word.replacingEnd(pairs("ים: ות: ות:ה")) : []
            forms.formUnion(singulars.map { $0.replacingEnd(finals.map { ($1, $0) }).first ?? $0 })
            let stems =
                [word.replacingEnd(finals).first ?? word]
                + word.replacingEnd(pairs("ה: ה:ת ת: ות:וי")).filter { $0.count >= 3 || word.hasSuffix("ה") }
            forms.formUnion(combine([""], stems, list("ים ות י ו ה ם ן נו יו יה יהם יהן ינו יים ותיו ותיה ותיהם")))
            forms.formUnion(word.replacingEnd(pairs("ה:ת")))
        }
        return combine([""] + list("ה ו ב ל מ ש כ וה וב ול ומ וכ מה שה שב של שמ כש ומה כשה ושה"), forms, [""])
    }

    /// Arabic, and the endings of Persian.
    private static func arabic(_ searched: String) -> Set<String> {
        let word = searched.hasPrefix("ال") && searched.count > 4 ? String(searched.dropFirst(2)) : searched
        let bare = word.count > 3 ? word.replacingEnd(pairs("ة: ه:")).first ?? word : word
        let stems = [word] + word.replacingEnd(pairs("ة:ه ه:ة")) + brokenPlurals(of: bare)
        let nouns = combine([""], [bare], list("ات ان ين ون")).union(
            stems + word.replacingEnd(pairs("ة:تان ة:تين اة:وات")))
        let owned = combine(
            [""], stems + word.replacingEnd(pairs("ة:ت ة:ات ء:ي ء:و ي:ا")) + [word + "ات"],
            list("ه ها هم هما نا ي ك كم ا و"))
        return combine([""] + list("و ب ل ف ك وب ول"), nouns.union(owned), [""])
            .union(combine(list("ال وال بال فال كال لل ولل وبال"), nouns, [""]))
            .union(combine([""], [word], list("هاي هايي اي م ت ش مان تان شان هايم هايش اني")))
    }

    /// The commonest patterns by which an Arabic noun changes inside. A digit stands for that letter of the singular.
    private static func brokenPlurals(of word: String) -> [String] {
        let letters = Array(word.unicodeScalars)
        let patterns =
            switch letters.count {
            case 3: "ا12ا3 12و3 12ا3 ا123"
            case 4 where letters[1] == "ا": "1وا34 13ا4"
            case 4 where "ايو".unicodeScalars.contains(letters[2]): "12اي4 124اء ا124ة 124"
            case 4: "12ا34"
            case 5 where "ايو".unicodeScalars.contains(letters[3]): "12ا3ي5"
            default: ""
            }
        return list(patterns).map { pattern in
            String(
                String.UnicodeScalarView(pattern.unicodeScalars.map { $0.isASCII ? letters[Int($0.value) - 0x31] : $0 })
            )
        }
    }

    private static func combine(_ prefixes: [String], _ stems: some Collection<String>, _ endings: [String]) -> Set<
        String
    > {
        Set(prefixes.flatMap { prefix in stems.flatMap { stem in endings.map { prefix + stem + $0 } } })
    }

    private static func list(_ words: String) -> [String] { words.split(separator: " ").map(String.init) }

    private static func pairs(_ words: String) -> [(String, String)] {
        list(words).map { pair in (String(pair.prefix { $0 != ":" }), String(pair.drop { $0 != ":" }.dropFirst())) }
    }
}

extension String {
    /// One result for each pair whose first text ends this one.
    fileprivate func replacingEnd(_ pairs: [(String, String)]) -> [String] {
        pairs.filter { utf8.reversed().starts(with: $0.0.utf8.reversed()) }.map {
            String(decoding: utf8.dropLast($0.utf8.count), as: UTF8.self) + $1
        }
    }
}
