import FluxCore
import FluxFuzzing
import Testing

/// The limits of protocol 3.7, each at its bound and one step beyond.
@Suite struct InputLimitTests {
    private func refusal(_ text: String, _ limits: JSONLimits = .request) -> APIError? {
        do {
            _ = try JSON.parse(input: text.utf8, limits: limits)
            return nil
        } catch { return error }
    }

    private func complaint(_ text: String, _ limits: JSONLimits = .request) -> String? {
        refusal(text, limits)?.form?.entries.first.map { "\($0.path.joined(separator: ".")) \($0.code)" }
    }

    private func repeated(_ text: String, _ count: Int) -> String { String(repeating: text, count: count) }

    @Test func countsValuesKeysLevelsAndBytes() {
        let limits = JSONLimits(depth: 3, values: 6, keys: 2, bytes: 30)
        #expect(refusal(#"{"a":[1,2,3,4]}"#, limits) == nil)
        #expect(complaint(#"{"a":[1,2,3,4,5]}"#, limits) == "a.4 MAX_VALUES_EXCEEDED")
        #expect(refusal(#"[{"a":1,"b":2}]"#, limits) == nil)
        #expect(complaint(#"[{"a":1,"a":2,"a":3}]"#, limits) == "0 MAX_KEYS_EXCEEDED")
        #expect(refusal(#"{"a":[[]]}"#, limits) == nil)
        #expect(complaint(#"{"a":[[[]]]}"#, limits) == "a.0.0 MAX_DEPTH_EXCEEDED")
        #expect(refusal(#"{"a":"\#(repeated("x", 22))"}"#, limits) == nil)
        #expect(refusal(#"{"a":"\#(repeated("x", 23))"}"#, limits)?.status == 413)
        #expect(refusal("{", limits) == .notJSON)
    }

    @Test func onlyAPictureGetsTheRoomForPictures() {
        var limits = JSONLimits(values: 100, keys: 100, bytes: 40)
        limits.pictureKeys = ["avatar"]
        let picture = "data:image/png;base64," + repeated("A", 100)
        #expect(refusal(#"{"avatar":"\#(picture)","name":"Ada"}"#, limits) == nil)
        #expect(complaint(#"{"icon":"\#(picture)"}"#, limits) == "icon MAX_SIZE_EXCEEDED")
        #expect(complaint(#"{"a":{"avatar":"\#(picture)"}}"#, limits) == "a.avatar MAX_SIZE_EXCEEDED")
        #expect(complaint(#"{"avatar":["\#(picture)"]}"#, limits) == "avatar MAX_SIZE_EXCEEDED")
        #expect(complaint(#"{"avatar":"\#(picture)é"}"#, limits) == "avatar MAX_SIZE_EXCEEDED")
        #expect(refusal(#"{"avatar":"\#(picture)"}\#(repeated(" ", 40))"#, limits)?.status == 413)
    }

    /// Accents, escapes, Tibetan vowels that decompose into marks, Thai, marks beyond the first plane, selectors, joiners, spacing
    /// marks, a halfwidth sound mark, joined emoji, Indic conjuncts, Hangul consonants and prefixes.
    @Test(arguments: [
        ("a", "\u{301}\u{323}"), ("a", #"\u0301\u0323"#), ("ཀ", "\u{F73}\u{F75}"), ("ก", "\u{E49}\u{E38}"),
        ("a", "\u{1D165}\u{1D167}"), ("a", "\u{FE0F}\u{34F}"), ("a", "\u{200D}\u{301}"), ("क", "\u{93E}\u{903}"),
        ("ｶ", "\u{FF9E}\u{301}"), ("👩", "\u{200D}👩"), ("क", "\u{94D}क"), ("\u{1100}", "\u{1100}\u{1100}"),
        ("\u{600}", "\u{600}\u{600}"),
    ])
    func everyKindOfLongCharacterIsRefused(base: String, pair: String) {
        #expect(refusal(#"{"a":["\#(base + repeated(pair, 127))"]}"#) == nil)
        let long = base + repeated(pair, 128)
        #expect(complaint(#"{"a":["\#(long)"]}"#) == "a.0 MAX_COMBINING_MARKS_EXCEEDED")
        #expect(refusal(#"{"\#(long)":0}"#)?.status == 400)
    }

    @Test func longCharactersShareABudget() {
        let longest = "\"a" + repeated("\u{301}", CharacterLimits.scalars - 1) + "\","
        #expect(refusal("[\(repeated(longest, 64))0]") == nil)
        #expect(complaint("[\(repeated(longest, 65))0]") == "64 MAX_COMBINING_MARKS_EXCEEDED")
    }

    @Test(arguments: ["👨‍👩‍👧‍👦", "👩🏽‍❤️‍💋‍👨🏿", "🏴󠁧󠁢󠁳󠁣󠁴󠁿", "🇩🇪", "ཧྐྵྨླྺྼྻྂ", "བསྒྲུབས་", "स्त्र्य", "\u{1112}\u{1161}\u{11AB}", "e\u{323}\u{302}"])
    func writingOfAnyLengthPasses(word: String) {
        #expect(refusal("\"\(repeated(word, 5_000))\"") == nil)
    }

    /// The limits bound normalising only if no scalar with a combining class can begin a character behind another such scalar.
    @Test func everyRunOfMarksIsOneCharacter() {
        let marks = (0...0x1FFFF).compactMap(Unicode.Scalar.init).filter {
            $0.properties.canonicalCombiningClass != .notReordered
        }
        #expect(marks.count > 900)
        #expect(String(String.UnicodeScalarView(marks)).count == 1)
    }

    @Test func storedJSONHasNoSuchLimits() throws {
        let key = "a" + repeated("\u{301}", 30_000) + repeated("\u{323}", 30_000)
        let stored = try JSON.parse(#"{"\#(key)":1,"b":[\#(repeated("0,", 100_000))0]}"#.utf8)
        #expect(stored[key] == 1 && stored.elements("b").count == 100_001)
    }

    @Test func onlyWhatIsRefusedIsCut() async {
        var generator = SeededGenerator(seed: 33)
        let pieces = ["a", " ", "\r\n", "\u{301}", "\u{323}", "\u{200D}", "👩", "\u{1F1E9}", "\u{F73}", "\u{94D}", "é"]
        for await _ in GivingWay(0..<(FuzzBudget.inputs / 50)) {
            let text = (0..<4).map { _ in
                repeated(pieces.randomElement(using: &generator) ?? "", Int.random(in: 0...200, using: &generator))
            }.joined()
            var limits = CharacterLimits()
            let passes = limits.complaint(about: text) == nil
            #expect(passes == text.allSatisfy { $0.unicodeScalars.count <= CharacterLimits.scalars })
            #expect(passes == text.cuttingCharacters().hasSameBytes(as: text))
            let marks = text.cuttingCharacters().unicodeScalars.split {
                $0.properties.canonicalCombiningClass == .notReordered
            }
            #expect(marks.allSatisfy { $0.count <= CharacterLimits.scalars })
        }
    }

    @Test func piecesOfASlackTextDoNotJoinIntoOneLongCharacter() throws {
        let text = "a<x|y>" + repeated("\u{0}" + repeated("\u{301}", 10), 150)
        let message = try SlackPayload.message(["attachments": [["text": .string(text)]]], contentLimit: 2_000)
        try message.checkCharacters()
        #expect(message.elements("embeds").first?["description"]?.stringValue?.unicodeScalars.count == 257)
    }

    @Test func complaintsAreBounded() {
        let row: JSON = [
            "type": 1,
            "components": .array(
                Array(repeating: ["type": 3, "options": .array(Array(repeating: [:], count: 25))], count: 5)),
        ]
        let error = #expect(throws: APIError.self) {
            try MessageDraft(json: ["components": .array(Array(repeating: row, count: 5))])
        }
        #expect(error?.form?.entries.count == FormErrors.limit)
    }
}
