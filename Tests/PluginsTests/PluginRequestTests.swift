import FluxCore
import Testing

@testable import FluxPlugins

/// The guild is 1, and the bot is 2.
@Suite struct PluginRequestTests {
    private func request(_ line: String, _ body: JSON = .null) throws -> PluginRequest {
        let parts = line.split(separator: " ", maxSplits: 1).map { JSON.string(String($0)) }
        return try PluginRequest(
            CallArguments(["method": parts[0], "path": parts[1], "body": body]), guildID: GuildID(1), botID: UserID(2))
    }

    @Test(arguments: [
        "GET /guilds/9", "GET guilds/1", "GET //guilds/1", "GET /guilds/1//webhooks", "GET /guilds/1/webhooks?a=1",
        "GET /channels/5/%77ebhooks", "GET /channels/last-messages", "GET /admin/users", "HEAD /guilds/1",
        "POST /guilds",
        "DELETE /guilds/1", "PUT /guilds/1/members/7", "POST /guilds/1/prune", "POST /channels/5/webhooks",
        "POST /channels/5/messages/6/crosspost", "POST /webhooks/9/token", "POST /webhooks/2/token/slack",
        "POST /invites/abc",
        "PATCH /users/@me", "POST /users/@me/channels", "PATCH /applications/@me", "POST /applications/2/bot/reset",
    ])
    func refusesWhatLeavesTheGuildOrLosesItsCause(line: String) {
        #expect(throws: CallFailure.self) { try request(line) }
    }

    @Test func namesWhatIsLeftToCheck() throws {
        #expect(try request("GET /channels/5/messages?limit=1").condition == .ownChannel(ChannelID(5)))
        #expect(try request("POST /users/@me/channels", ["recipient_id": "7"]).condition == .member(UserID(7)))
        #expect(try request("PUT /channels/5/messages/6/reactions/#é/@me").path.hasSuffix("/%23%C3%A9/@me"))
    }

    @Test func messagesMentionNobodyByDefault() throws {
        let text: JSON = ["content": "@everyone"]
        let silent: JSON = ["content": "@everyone", "allowed_mentions": ["parse": []]]
        for line in [
            "POST /channels/5/messages", "PATCH /channels/5/messages/6", "PATCH /webhooks/2/t/messages/@original",
        ] {
            #expect(try request(line, text).body == silent)
        }
        #expect(try request("POST /channels/5/threads", ["message": text]).body?["message"] == silent)
        #expect(try request("POST /interactions/8/t/callback", ["type": 4, "data": text]).body?["data"] == silent)
        let unchanged: [JSON] = [["content": "hi", "allowed_mentions": ["users": ["7"]]], ["flags": 4]]
        for body in unchanged { #expect(try request("PATCH /channels/5/messages/6", body).body == body) }
    }

    @Test func aRedirectTakesNoHeadersToAnotherOrigin() throws {
        let fetch = try PluginFetch(
            CallArguments(["url": "https://a.example/x", "method": "POST", "body": "b", "headers": ["X-Key": "secret"]])
        )
        let near = try #require(fetch.redirected(status: 307, to: "/y"))
        #expect(near.headers.count == 1 && near.isWrite)
        let far = try #require(fetch.redirected(status: 302, to: "http://a.example/x"))
        #expect(far.headers.isEmpty && !far.isWrite && far.body.isEmpty)
        for headers in [["Host": "b.example"], ["A": "1\r\nB: 2"], ["A B": "1"]] as [JSON] {
            #expect(throws: CallFailure.self) {
                try PluginFetch(CallArguments(["url": "https://a.example", "headers": headers]))
            }
        }
    }

    @Test func argumentsOfTheWrongTypeOrSizeAreRefused() {
        for seconds in [-1, 1e300, "5", .null] as [JSON] {
            #expect(throws: CallFailure.self) { try CallArguments(["seconds": seconds]).timer(at: .now()) }
        }
        for key in [5, "a\0", .string(String(repeating: "é", count: 101))] as [JSON] {
            #expect(throws: CallFailure.self) { try CallArguments(["name": "n", "key": key]).timerKey() }
        }
    }
}
