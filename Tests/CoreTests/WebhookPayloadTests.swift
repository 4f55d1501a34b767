import FluxCore
import FluxFuzzing
import Testing

@Suite(.timeLimit(FuzzBudget.timeLimit)) struct WebhookPayloadTests {
    private static let slack = """
        {"text":"<!here> <https://a.example|b> &lt;","username":"u","icon_url":"https://a.example/i",
         "blocks":[{"type":"section","text":{"text":"t"},"fields":[{"text":"f"}]}],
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

    @Test func longAttachmentsAreCutToFit() throws {
        let attachment: JSON = ["text": .string(String(repeating: "ü", count: 5000))]
        let body = try SlackPayload.message(["attachments": [attachment, attachment, attachment]], contentLimit: 10)
        let lengths = try MessageDraft(json: body).embeds.arrayValue?.map { $0["description"]?.stringValue?.count }
        #expect(lengths == [4096, 1904])
    }
}
