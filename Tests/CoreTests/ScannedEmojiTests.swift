import FluxFuzzing
import Testing

@testable import FluxCore

@Suite struct ScannedEmojiTests {
    @Test func onlyDeniedEmojiBecomeTheirNames() {
        let scanned = ScannedEmoji(scanning: "é<:gold:7> <a:spin:007><:free:8> <:no:7x> <:n o:9>")
        #expect(scanned.ids == [EmojiID(7), EmojiID(8)])
        #expect(scanned.text(without: [EmojiID(7)]) == "é:gold: :spin:<:free:8> <:no:7x> <:n o:9>")
    }

    @Test func codeAndEscapedTagsAreText() {
        #expect(ScannedEmoji(scanning: #"`<:a:1>` \<:b:2> \\<:c:3> ` <:d:4>"#).ids == [EmojiID(3), EmojiID(4)])
    }

    @Test func noTextHidesADeniedEmojiInsideAnother() {
        var random = SeededGenerator(seed: 1)
        let parts = ["<", "<a", ":", "x", "7", ">", "7>", "<:x:7>", "<:7:7>", "<a:a:7>", "<:x:8>"]
        for _ in 0..<10_000 {
            let text = (0..<8).compactMap { _ in parts.randomElement(using: &random) }.joined()
            let shown = ScannedEmoji(scanning: text).text(without: [EmojiID(7)])
            #expect(!ScannedEmoji(scanning: shown).ids.contains(EmojiID(7)), "\(text)")
        }
    }
}
