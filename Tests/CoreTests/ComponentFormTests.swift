import FluxCore
import Testing

/// Buttons, menus and layouts as bots send them, and Discord's limits; polls, which are read alike.
@Suite struct ComponentFormTests {
    private static let layout = 1 << 15

    private func draft(_ components: JSON, flags: Int = 0) throws(APIError) -> MessageDraft {
        try MessageDraft(json: ["components": components, "flags": JSON(flags)])
    }

    /// Where the first complaint is.
    private func complaint(_ body: JSON) -> String? {
        do throws(APIError) {
            _ = try MessageDraft(json: body)
            return nil
        } catch {
            return error.form?.entries.first.map { $0.path.joined(separator: ".") }
        }
    }

    private func button(_ number: Int) -> JSON { ["type": 2, "style": 1, "custom_id": .string("b\(number)")] }
    private func row(_ children: [JSON]) -> JSON { ["type": 1, "components": .array(children)] }

    @Test func componentsGetTheirNumbersAndDefaults() throws {
        let menu: JSON = [
            "type": 3, "custom_id": "m",
            "options": [["label": "A", "value": "a", "emoji": ["name": "❤", "id": nil]]], "unknown": 1,
        ]
        let stored = try draft([
            ["type": 1, "components": [["type": 2, "style": 5, "url": "https://a.example", "label": "Go", "id": 1]]],
            row([menu]),
        ]).components
        #expect(
            stored == [
                [
                    "type": 1, "id": 2,
                    "components": [
                        [
                            "type": 2, "id": 1, "style": 5, "label": "Go", "url": "https://a.example",
                            "disabled": false,
                        ]
                    ],
                ],
                [
                    "type": 1, "id": 3,
                    "components": [
                        [
                            "type": 3, "id": 4, "custom_id": "m",
                            "options": [
                                [
                                    "label": "A", "value": "a", "emoji": ["id": nil, "name": "❤\u{FE0F}"],
                                    "default": false,
                                ]
                            ], "min_values": 1, "max_values": 1, "disabled": false,
                        ]
                    ],
                ],
            ])
    }

    @Test func rowsHoldFiveButtonsOrOneMenu() throws {
        let rows = (0..<6).map { row in self.row((0..<5).map { button(row * 5 + $0) }) }
        #expect(complaint(["components": .array(Array(rows.prefix(5)))]) == nil)
        #expect(complaint(["components": .array(rows)]) == "components")
        #expect(complaint(["components": [row((0..<6).map(button))]]) == "components.0.components")
        let menu: JSON = ["type": 5, "custom_id": "m"]
        #expect(complaint(["components": [row([menu])]]) == nil)
        #expect(complaint(["components": [row([menu, button(1)])]]) == "components.0.components")
    }

    @Test(
        arguments: [
            ("components.0.components", ["type": 1, "components": nil]), ("components.0.components", ["type": 1]),
            ("components.0.type", ["components": []]),
            ("components.0.type", ["type": 2, "style": 1, "custom_id": "a"]),
            ("components.0", 5),
            ("components.0.components.0.custom_id", ["type": 1, "components": [["type": 2, "style": 1]]]),
            ("components.0.components.0.url", ["type": 1, "components": [["type": 2, "style": 5]]]),
            (
                "components.0.components.0.url",
                ["type": 1, "components": [["type": 2, "style": 5, "url": "javascript:x"]]]
            ),
            (
                "components.0.components.0.label",
                ["type": 1, "components": [["type": 2, "style": 1, "custom_id": "a", "label": ["x"]]]]
            ),
            (
                "components.0.components.0.emoji.name",
                ["type": 1, "components": [["type": 2, "style": 1, "custom_id": "a", "emoji": ["name": "x"]]]]
            ),
            ("components.0.components.0.options", ["type": 1, "components": [["type": 3, "custom_id": "a"]]]),
            (
                "components.0.components.1.custom_id",
                [
                    "type": 1,
                    "components": [
                        ["type": 2, "style": 1, "custom_id": "a"], ["type": 2, "style": 2, "custom_id": "a"],
                    ],
                ]
            ),
        ] as [(String, JSON)])
    func malformedPartsAreNamed(place: String, component: JSON) {
        #expect(complaint(["components": [component]]) == place)
    }

    @Test func layoutsNeedTheirFlag() throws {
        let text: JSON = ["type": 10, "content": "Hello <@5>"]
        #expect(complaint(["components": [text]]) == "components.0.type")
        let draft = try draft([["type": 17, "components": [text, ["type": 14]]]], flags: Self.layout)
        #expect(draft.components.arrayValue?.first?["components"]?.arrayValue?.last?["spacing"] == 1)
        #expect(complaint(["components": .array(Array(repeating: text, count: 40)), "flags": 32768]) == nil)
        let container: JSON = ["type": 17, "components": .array(Array(repeating: text, count: 40))]
        #expect(complaint(["components": [container], "flags": 32768]) == "components")
    }

    @Test func limitsHoldAcrossFields() {
        func text(_ count: Int) -> JSON { ["type": 10, "content": .string(String(repeating: "é", count: count))] }
        #expect(complaint(["components": [text(3000), text(1000)], "flags": 32768]) == nil)
        #expect(complaint(["components": [text(3000), text(1001)], "flags": 32768]) == "components")
        let menu: JSON = ["type": 5, "custom_id": "m", "min_values": 3, "max_values": 2]
        #expect(complaint(["components": [row([menu])]]) == "components.0.components.0.min_values")
    }

    @Test func aMessageOfComponentsHasNothingBesideThem() throws {
        var message = Message(
            id: Snowflake(1), channelID: Snowflake(2), authorID: Snowflake(3),
            components: [["type": 10, "id": 1, "content": "<@5>"]],
            flags: Self.layout, seq: 1, epoch: 1)
        #expect(message.mentioningText == "<@5>")
        #expect(throws: Never.self) { try message.checkComponentsAreAlone() }
        message.content = "x"
        #expect(throws: APIError.self) { try message.checkComponentsAreAlone() }
        message.flags = 0
        #expect(throws: Never.self) { try message.checkComponentsAreAlone() }
    }

    // MARK: Polls

    private func poll(_ changes: JSONObject) -> JSON {
        var poll: JSONObject = JSONObject([
            .init(key: "question", value: ["text": "Tea?"]),
            .init(key: "answers", value: [["poll_media": ["text": "Yes", "emoji": ["name": "👍"]]]]),
        ])
        for member in changes.members { poll[member.key] = member.value }
        return ["poll": .object(poll)]
    }

    @Test func aPollEndsSoManyHoursAfterItWasSent() throws {
        let form = try #require(try MessageDraft(json: poll(JSONObject([.init(key: "duration", value: 2.0)]))).poll)
        #expect(
            form.json(sentAt: Timestamp(microseconds: 0)) == [
                "question": ["text": "Tea?"],
                "answers": [["answer_id": 1, "poll_media": ["text": "Yes", "emoji": ["id": nil, "name": "👍"]]]],
                "allow_multiselect": false, "layout_type": 1, "expiry": "1970-01-01T02:00:00.000000+00:00",
            ])
    }

    @Test func limitsOfPollsAreDiscords() {
        func complaint(_ key: String, _ value: JSON) -> String? {
            self.complaint(poll(JSONObject([.init(key: key, value: value)])))
        }
        func text(_ count: Int) -> JSON { ["text": .string(String(repeating: "x", count: count))] }
        func answers(_ count: Int) -> JSON { .array(Array(repeating: ["poll_media": text(55)], count: count)) }
        #expect(complaint("question", text(300)) == nil)
        #expect(complaint("question", text(301)) == "poll.question.text")
        #expect(complaint("question", nil) == "poll.question")
        #expect(complaint("answers", answers(10)) == nil)
        #expect(complaint("answers", answers(11)) == "poll.answers")
        #expect(complaint("answers", []) == "poll.answers")
        #expect(complaint("answers", [["poll_media": text(56)]]) == "poll.answers.0.poll_media.text")
        #expect(complaint("duration", 768) == nil)
        #expect(complaint("duration", 769) == "poll.duration")
        #expect(complaint("layout_type", 2) == "poll.layout_type")
    }
}
