import FluxCore
import FluxFuzzing
import Testing

@Suite(.timeLimit(FuzzBudget.timeLimit)) struct WebhookPayloadTests {
    private static let slack = """
        {"text":"<!here> <https://a.example|b> &lt;","username":"u","icon_url":"https://a.example/i",
         "blocks":[{"type":"section","text":{"text":"t"},"fields":[{"text":"*f* `~g~`"}]},
          {"type":"image","image_url":"https://a.example/i","alt_text":"a"},{"type":"actions","elements":[{"url":"https://a.example"}]},
          {"type":"rich_text","elements":[{"type":"rich_text_list","indent":1,"offset":2,"style":"ordered","elements":[
           {"elements":[{"type":"emoji","unicode":"1f44d"},{"type":"text","text":"t","style":{"bold":true}}]}]}]}],
         "attachments":[{"color":"#f00","title":"t","title_link":"https://a.example","ts":5,"footer":"f","author_name":"a",
          "fallback":"b","image_url":"https://a.example/i","fields":[{"title":"n","value":1}]}]}
        """
    private static let gitHub = """
        {"action":"opened","ref":"refs/heads/a","repository":{"full_name":"a/b"},"sender":{"login":"l","avatar_url":"https://a.example"},
         "commits":[{"id":"0123456789","message":"m","url":"https://a.example"}],"issue":{"number":1,"title":"t","body":"b"}}
        """

    @Test func everyTranslationIsAValidMessage() async throws {
        var random = FuzzGenerator(seed: 22)
        let (slack, gitHub) = (try JSON.parse(Self.slack.utf8), try JSON.parse(Self.gitHub.utf8))
        let inputs = FuzzBudget.inputs / 20
        var translated = 0
        for await _ in GivingWay(0..<inputs) {
            let bodies = [
                try? SlackPayload.message(random.mutate(slack), contentLimit: MessageLimits.content),
                try? GitHubPayload.message(random.mutate(gitHub), event: random.pick(["push", "issues", "create"])),
            ]
            for case let body? in bodies {
                _ = try MessageDraft(json: body)
                translated += 1
            }
        }
        #expect(translated > inputs)
    }

    private func content(_ payload: String, limit: Int = MessageLimits.content) throws -> String? {
        try SlackPayload.message(JSON.parse(payload.utf8), contentLimit: limit)["content"]?.stringValue
    }

    @Test(arguments: [
        ("*Down* and ~up~, _now_", "**Down** and ~~up~~, _now_"), ("*a ~b~ c*: (*d*)", "**a ~~b~~ c**: (**d**)"),
        ("2*3*4 * 5 * **kept** *open", "2*3*4 * 5 * **kept** *open"), ("*a\nb*", "*a\nb*"),
        ("`*a*` ```\n~b~ <https://a.example|c> &lt;\n``` *d*", "`*a*` ```\n~b~ c <\n``` **d**"),
        ("```SELECT\n `a```` ```b``` ```c\nd``` ```e\n", "```\nSELECT\n `a```` ```b``` ```\nc\nd``` ```e"),
        ("https://a.example/~b~/ *<https://a.example|c*>*", #"https://a.example/~b~/ **[c\*](https://a.example)**"#),
        ("<@U1|ada> <@U2> <@12> <@&13> <#C1|ops> <!subteam^S1|@team>", "@ada @U2 <@12> <@&13> #ops @team"),
        ("<!date^86400^{date}|2 Jan> a < b <>", "<t:86400> a < b <>"),
    ])
    func mrkdwnBecomesMarkdown(text: String, wanted: String) throws {
        #expect(try SlackPayload.message(["text": .string(text)], contentLimit: 2_000)["content"] == .string(wanted))
    }

    @Test func mentionsReachTheContent() throws {
        #expect(try content(#"{"attachments":[{"pretext":"<!channel|channel>","text":"<@12>"}]}"#) == "@everyone <@12>")
        #expect(try content(#"{"text":"<!here>","blocks":[{"type":"markdown","text":"a"}]}"#) == "@here\na")
        #expect(try content(#"{"text":"a long text <!here>"}"#, limit: 10) == "@here\na l…")
        let quiet = try SlackPayload.message(["text": "@everyone `<!here>`"], contentLimit: 100)
        #expect(quiet["allowed_mentions"] == ["parse": ["users"]])
    }

    @Test func blocksKeepTheirSubstance() throws {
        let rich = """
            {"text":"unused","blocks":[{"type":"rich_text","elements":[
             {"type":"rich_text_section","elements":[{"type":"text","text":"Build ","style":{"bold":true}},
              {"type":"link","url":"https://a.example","text":"a_1"},{"type":"emoji","unicode":"1f44d"}]},
             {"type":"rich_text_list","style":"ordered","elements":[{"elements":[{"type":"text","text":"a_b","style":{"code":true}}]}]},
             {"type":"rich_text_quote","elements":[{"type":"broadcast","range":"here"}]}]},
             {"type":"actions","elements":[{"text":{"text":"Visit"},"url":"https://b.example"},{"text":{"text":"Approve"}}]}]}
            """
        #expect(
            try content(rich) == "**Build** [a\\_1](https://a.example)👍\n1. `a_b`\n> @here\n[Visit](https://b.example)")
        #expect(
            try content(#"{"text":"All","blocks":[{"type":"header","text":{"text":"CI"}},{"type":"new"}]}"#)
                == "All\n**CI**")
        let image: JSON = ["type": "image", "image_url": "https://a.example/i", "alt_text": "Graph"]
        let body = try SlackPayload.message(
            ["blocks": [image], "attachments": [["blocks": [image, image]]]], contentLimit: 10)
        let embed: JSON = ["image": ["url": "https://a.example/i", "description": "Graph"]]
        #expect(body["embeds"] == [embed, embed, embed])
        let full = try SlackPayload.message(
            ["blocks": .array(Array(repeating: image, count: 10)), "attachments": [["text": "Full"]]], contentLimit: 10)
        #expect(full.elements("embeds").count == 10 && full.elements("embeds").last == ["description": "Full"])
    }

    @Test func longAttachmentsAreCutToFit() throws {
        let attachment: JSON = ["text": .string(String(repeating: "ü", count: 5000))]
        let body = try SlackPayload.message(["attachments": [attachment, attachment, attachment]], contentLimit: 10)
        let lengths = try MessageDraft(json: body).embeds.arrayValue?.map { $0["description"]?.stringValue?.count }
        #expect(lengths == [4096, 1904])
    }
}
