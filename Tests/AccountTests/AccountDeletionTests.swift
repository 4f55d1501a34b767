import FluxCommands
import FluxCore
import FluxStore
import Testing

@testable import FluxAPI

/// `POST /users/@me/delete`: who may, and what the edge sees to before the account's actor does the rest.
@Suite(.serialized, .timeLimit(.minutes(10))) struct AccountDeletionTests {
    private func delete(_ node: AccountNode, _ who: TestAnswer, _ body: JSON) async throws -> TestAnswer {
        try await node.post("/users/@me/delete", body, AccountNode.bearing(who))
    }

    @Test func itTakesThePassword() async throws {
        let node = try await AccountNode.start()
        let ada = try await node.register("ada")
        #expect(try await delete(node, ada, [:]).complaint("password") == "BASE_TYPE_REQUIRED")
        #expect(try await delete(node, ada, ["password": "wrong"]).complaint("password") == "PASSWORD_DOES_NOT_MATCH")
        #expect(node.owners.user.isEmpty)
        #expect(try await delete(node, ada, ["password": "correct horse"]).status == 204)
        #expect(node.owners.user.map(\.operation) == [.delete])
        // The access token is in date still.
        #expect(try await node.get("/users/@me/settings", AccountNode.bearing(ada)).status == 401)
    }

    @Test func whoOwnsAGuildGivesItAwayFirst() async throws {
        let node = try await AccountNode.start()
        let ada = try await node.register("ada")
        let owner = try #require(ada.json["user"]?["id"]?.snowflakeValue)
        let guild = Guild(id: GuildID(77), name: "mine", ownerID: owner)
        try await node.database.run(.insertGuild(guild))
        try await node.database.run(.insertMember(Member(userID: owner, guildID: guild.id, joinedAt: node.clock.now)))
        let made = try await node.post("/applications", ["name": "Helper"], AccountNode.bearing(ada))
        let bot = try #require(made.json["id"]?.snowflakeValue)
        let answer = try await delete(node, ada, ["password": "correct horse"])
        #expect(answer.status == 400 && answer.code == 40011)
        #expect(
            answer.json["message"] == "You must transfer ownership of any owned guilds before deleting your account")
        #expect(try await Applications(node.database).find(bot) != nil)

        try await node.database.run(.deleteGuild(guild.id))
        #expect(try await delete(node, ada, ["password": "correct horse"]).status == 204)
        #expect(try await Applications(node.database).find(bot) == nil)
    }
}
