import FluxCore
import FluxFuzzing
import Testing

@testable import FluxData

struct ExportScannerTests {
    private func scan(_ bytes: [UInt8]) throws -> [JSON] {
        // A small window, so that it moves several times in a file.
        var scanner = ExportScanner(valueLimit: 100) { Array(bytes[$0.clamped(to: bytes.indices)]) }
        var messages: [JSON] = []
        guard try scanner.readHead() != .none else { return [] }
        while let item = try scanner.next() {
            if case .message(let json, _, _) = item { messages.append(json) }
        }
        return messages
    }

    @Test func damageToOneMessageCostsNoOther() async throws {
        var random = FuzzGenerator(seed: 22)
        for await _ in GivingWay(0..<FuzzBudget.inputs / 50) {
            let messages: [JSON] = (1...8).map { id in
                [
                    "id": JSON(id), "content": random.pick(["}]", "\"{", "\\", "\\u0000", "日本😀"]),
                    "author": ["roles": []],
                ]
            }
            var parts = messages.map { $0.encoded() }
            let damaged = random.below(parts.count)
            parts[damaged] = random.mutate(parts[damaged], alphabet: Array("{}[]\",:\\\n".utf8))
            var file = Array(#"{"guild":{},"channel":{},"messages":["#.utf8)
            file += parts.joined(separator: random.pick([",", ",\r\n"]).utf8)
            file += #"],"messageCount":8}"#.utf8
            let whole = messages.filter { $0 != messages[damaged] }
            let found = try scan(file)
            try #require(whole.allSatisfy(found.contains), "\(String(decoding: file, as: UTF8.self))")
        }
    }

    @Test func repairChangesOnlyThatWhichCannotBeStored() throws {
        let text = Array(#""a\u0000\ud83d\ude00\ud83d \ude00\\u0000"#.utf8) + [0, 0xFF, 0x22]
        let repaired = JSONRepair.parse(text)?.stringValue
        #expect(repaired == "a😀\u{FFFD} \u{FFFD}\\u0000\u{FFFD}")
    }

    @Test func mentionsComeBackOutsideOfCodeAndLinks() {
        var words = ExportedText()
        for (word, meaning) in [("@Ada", "1"), ("@Ada L", "2"), ("@Bo", "3"), ("@Bo", "4"), (":hi:", "5")] {
            words.add(word, as: meaning)
        }
        let kept = "@Adam x@Ada `@Ada` https://a.b/@Ada @Bo <:hi:5> <a:hi:5>"
        #expect(words.restore("@Ada, @Ada L :hi::hi: \(kept)") == "1, 2 55 \(kept)")
    }
}
