import FluxCore
import Testing

@testable import FluxData

/// Shapes that real exports of Slack have.
struct SlackFormatTests {
    private func converted(_ json: JSON, in channel: JSON = .null) throws -> JSON {
        var format = SlackFormat(ids: SlackIdentifiers(seed: "T1"))
        return try format.message(json, id: MessageID(9), pins: SlackPins(channel: channel))
    }

    @Test func pinsComeFromTheChannelOrTheMessage() throws {
        let channel: JSON = ["pins": [["id": "7.000100", "created": 60], ["id": "F1", "created": -1], 5]]
        let listed = try converted(["ts": "7.000100"], in: channel)
        #expect(listed["isPinned"] == true)
        #expect(listed["flux"]?.moment("pinnedAt") == Timestamp(milliseconds: 60_000))
        #expect(try converted(["ts": "8.0", "files": [["id": "F1"]]], in: channel)["isPinned"] == true)
        #expect(try converted(["ts": "8.0", "pinned_to": ["C1"]], in: channel)["isPinned"] == true)
        #expect(try converted(["ts": "8.0"], in: channel)["isPinned"] == false)
    }

    @Test(arguments: [("?a=1&b=2#c", "?a=1&b=2#c"), ("?t=xoxe-1", ""), ("?t=xoxe-1&a=1", "?a=1"), ("?t=90", "?t=90")])
    func anExternalFileKeepsItsQueryButNoToken(query: String, kept: String) throws {
        let file: JSON = ["name": "a_b", "is_external": true, "url_private": .string("https://a.example/d" + query)]
        let message = try converted(["text": "See", "files": [file]])
        #expect(message["content"]?.stringValue == "See\n[a\\_b](https://a.example/d\(kept))")
        #expect(message.elements("attachments").isEmpty)
    }

    @Test func aLinkHasRoomBehindTheLongestText() throws {
        let file: JSON = ["name": "a", "mode": "external", "external_url": "https://a.example"]
        let message = try converted(["text": .string(String(repeating: "x", count: 20_000)), "files": [file]])
        let content = try #require(message["content"]?.stringValue)
        #expect(content.count == ExportedMessage.contentLimit && content.hasSuffix("[a](https://a.example)"))
    }

    @Test func aThreadIsNamedByMoreThanAGreeting() {
        #expect(SlackFormat.threadName(["content": "Hi <@1> team,\n\n**who** rows?"]) == "Hi team, who rows?")
        #expect(SlackFormat.threadName(["content": "", "attachments": [["fileName": "map.png"]]]) == "map.png")
        #expect(SlackFormat.threadName(["content": "<@1>"]) == nil)
    }
}
