import FluxCore
import Testing

/// The embeds that bots send, and Discord's limits.
@Suite struct EmbedFormTests {
    private func embeds(_ list: JSON) throws(APIError) -> JSON { try MessageDraft(json: ["embeds": list]).embeds }

    /// Where the first complaint is, behind `embeds.0`.
    private func complaint(_ embed: JSON) -> String? {
        do throws(APIError) {
            _ = try embeds([embed])
            return nil
        } catch {
            return error.form?.entries.first.map { $0.path.dropFirst(2).joined(separator: ".") }
        }
    }

    @Test func whatLibrariesParseIsLeft() throws {
        let stored = try embeds([
            [
                "title": " Scores ", "description": "", "type": "video", "color": 255, "url": "https://a.example/x",
                "timestamp": "2026-01-31T12:00:00Z", "footer": ["text": "f", "proxy_icon_url": 7],
                "author": ["name": "a", "icon_url": "attachment://a.png"], "provider": "mine", "video": 5,
                "image": ["url": "https://a.example/x.png", "height": "tall"], "unknown": [1],
                "fields": [["name": "Points", "value": 42], ["name": "", "value": "\u{200B}", "inline": true]],
            ],
            ["color": 5],
        ])
        #expect(
            stored == [
                [
                    "title": "Scores", "url": "https://a.example/x", "timestamp": "2026-01-31T12:00:00.000000+00:00",
                    "footer": ["text": "f"], "image": ["url": "https://a.example/x.png"],
                    "author": ["name": "a", "icon_url": "attachment://a.png"],
                    "fields": [
                        ["name": "Points", "value": "42", "inline": false],
                        ["name": "", "value": "\u{200B}", "inline": true],
                    ], "color": 255, "type": "rich",
                ]
            ])
    }

    @Test(
        arguments: [
            ("title", ["title": ["x"]]), ("timestamp", ["timestamp": "yesterday"]), ("color", ["color": "red"]),
            ("color", ["color": 0x100_0000]), ("footer", ["footer": "text"]), ("footer.text", ["footer": ["text": []]]),
            ("author.name", ["author": ["name": true]]), ("author.url", ["author": ["name": "a", "url": "x"]]),
            ("image.url", ["image": ["url": 5]]), ("thumbnail", ["thumbnail": [1]]),
            ("url", ["url": "javascript:alert(1)"]), ("url", ["url": "http:x"]), ("url", ["url": "attachment://a"]),
            ("timestamp", ["timestamp": "0000-01-01T00:00:00Z"]),
            ("timestamp", ["timestamp": "0001-01-01T00:00:00+01:00"]),
            ("fields", ["fields": ["a": "b"]]), ("fields.0", ["fields": [3]]),
            ("fields.0.value", ["fields": [["name": "a"]]]),
            ("fields.1.inline", ["fields": [["name": "a", "value": "b"], ["name": "a", "value": "b", "inline": 1]]]),
        ] as [(String, JSON)])
    func malformedPartsAreNamed(place: String, embed: JSON) {
        #expect(complaint(embed) == place)
    }

    @Test func emptyAddressesAreNone() throws {
        let stored = try embeds([["url": "", "author": ["name": "a", "url": " ", "icon_url": ""]]])
        #expect(stored == [["author": ["name": "a"], "type": "rich"]])
        #expect(complaint(["url": "https://not a host/"]) == "url")
    }

    @Test func limitsAreDiscords() {
        func text(_ count: Int) -> JSON { .string(String(repeating: "é", count: count)) }
        let limits: [(String, Int, (Int) -> JSON)] = [
            ("title", 256, { ["title": text($0)] }), ("description", 4096, { ["description": text($0)] }),
            ("fields.0.name", 256, { ["fields": [["name": text($0), "value": "b"]]] }),
            ("fields.0.value", 1024, { ["fields": [["name": "a", "value": text($0)]]] }),
            ("footer.text", 2048, { ["footer": ["text": text($0)]] }),
            ("author.name", 256, { ["author": ["name": text($0)]] }),
            ("fields", 25, { ["fields": .array(Array(repeating: ["name": "a", "value": "b"], count: $0))] }),
            // All text of a message's embeds counts together.
            ("", 6000, { ["title": "x", "description": text(4000), "footer": ["text": text($0 - 4001)]] }),
        ]
        for (place, limit, embed) in limits {
            #expect(complaint(embed(limit)) == nil, "\(place)")
            #expect(complaint(embed(limit + 1)) == place)
        }
    }
}
