import Testing

@testable import FluxStore

struct KeywordMatcherTests {
    private static let keywords = [
        "Release", "release notes", "Straße", "ΟΔΟΣ", "İzmir", "ёлка", "東京", "C++", "eau", "🔥", "ha ha ho", "सूचना",
    ]

    @Test(arguments: [
        ("The **RELEASE**!", ["Release"]), ("prerelease releases", []), ("notes release", ["Release"]),
        ("Release-Notes", ["Release", "release notes"]), ("release the notes", ["Release"]),
        ("STRASSE οδός izmir ЕЛКА", ["Straße", "ΟΔΟΣ", "İzmir", "ёлка"]), ("明日東京へ", ["東京"]), ("京東", []),
        ("c++", ["C++"]), ("C and C#", []), ("de l'eau🔥", ["eau", "🔥"]), ("ha ha ha ho", ["ha ha ho"]),
        ("नई सूचना है", ["सूचना"]), ("", []),
    ])
    func wholeWordsMatchInOrder(text: String, expected: [String]) throws {
        var matcher = KeywordMatcher()
        for (id, keyword) in Self.keywords.enumerated() {
            matcher.add(try #require(Keyword(keyword)).words, id: Int64(id))
        }
        #expect(matcher.matches(in: SearchTerms(texts: [text])).sorted().map { Self.keywords[Int($0)] } == expected)
    }

    @Test func aPhraseStaysWithinOneText() {
        var matcher = KeywordMatcher()
        matcher.add("release notes", id: 1)
        #expect(matcher.matches(in: SearchTerms(texts: ["release", "notes"])).isEmpty)
    }
}
