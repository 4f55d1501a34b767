import FluxCore
import FluxStore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// Who may write a DM (protocol 9.5), over a real engine. Each change is in force when it is answered, also in a conversation that is
/// in flight.
@Suite(.serialized) struct DirectAdmissionTests {
    private struct Scene {
        let owner: Caller
        let ada: Caller
        let bob: Caller
        let guild: (id: GuildID, channel: ChannelID)
    }

    /// Ada and Bob are members of one guild.
    private func scene(_ node: TestNode) async throws -> Scene {
        let owner = try await node.person("olga")
        let scene = Scene(
            owner: owner, ada: try await node.person("ada"), bob: try await node.person("bob"),
            guild: try await node.guild(of: owner))
        for member in [scene.ada, scene.bob] { try await node.join(member, scene.guild, by: owner) }
        return scene
    }

    @Test func aClosedGuildIsClosedToAConversationInFlight() async throws {
        try await TestNode.run { node in
            let scene = try await scene(node)
            let (ada, bob) = (scene.ada, scene.bob)
            let channel = try await node.direct(bob, with: ada)
            try await node.say("hello", in: channel, as: bob)
            let closed: JSON = ["restricted_guilds": [JSON(scene.guild.id)]]
            try await node.act(.updateSettings, closed, as: ada)
            await #expect(throws: APIError.cannotMessageUser) {
                try await node.realtime.perform(ChannelCommand(caller: bob, operation: .typing), on: channel)
            }
            await #expect(throws: APIError.cannotMessageUser) { try await node.say("still", in: channel, as: bob) }
            // The other way is open: Bob has closed nothing.
            try await node.say("bye", in: channel, as: ada)

            try await node.befriend(bob, ada)
            try await node.say("we are friends", in: channel, as: bob)
            try await node.act(.removeRelationship(bob.userID), as: ada)
            await #expect(throws: APIError.cannotMessageUser) { try await node.say("were", in: channel, as: bob) }
            try await node.act(.updateSettings, ["restricted_guilds": []], as: ada)
            try await node.say("open again", in: channel, as: bob)
        }
    }

    @Test func whoLeavesTheClosedGuildIsNotLetInByThat() async throws {
        try await TestNode.run { node in
            let scene = try await scene(node)
            let other = try await node.guild(of: scene.owner)
            for member in [scene.ada, scene.bob] { try await node.join(member, other, by: scene.owner) }
            try await node.act(.updateSettings, ["restricted_guilds": [JSON(scene.guild.id)]], as: scene.ada)
            let channel = try await node.direct(scene.bob, with: scene.ada)
            try await node.say("by the other guild", in: channel, as: scene.bob)
            for guild in [other.id, scene.guild.id] {
                _ = try await node.realtime.perform(GuildCommand(caller: scene.bob, operation: .leave), on: guild)
                // The guild lets go at once; the people's own actors hear of it a moment later.
                let refused: JSON = ["content": "no guild in common is open"]
                try await eventually("it is refused") {
                    await node.refusal(of: refused, in: channel, as: scene.bob) == .cannotMessageUser
                }
            }
        }
    }

    @Test func guildsToComeAreClosedWhenTheyAreJoined() async throws {
        try await TestNode.run { node in
            let scene = try await scene(node)
            let channel = try await node.direct(scene.bob, with: scene.ada)
            try await node.act(.updateSettings, ["default_guilds_restricted": true], as: scene.ada)
            try await node.say("that guild is open still", in: channel, as: scene.bob)
            let eve = try await node.person("eve")
            let next = try await node.guild(of: eve)
            let client = try await node.connect(scene.ada)
            try await node.join(scene.ada, next, by: eve)
            let settings = try await node.act(.settings, as: scene.ada)
            #expect(settings["restricted_guilds"] == [JSON(next.id)])
            await client.until(.userSettingsUpdate)
            let second = try await node.direct(eve, with: scene.ada)
            await #expect(throws: APIError.cannotMessageUser) { try await node.say("hi", in: second, as: eve) }
        }
    }

    @Test func friendRequestsComeFromWhomTheSettingsName() async throws {
        try await TestNode.run { node in
            let scene = try await scene(node)
            let eve = try await node.person("eve")
            try await node.act(
                .updateSettings, ["friend_source_flags": ["all": false, "mutual_guilds": true]], as: scene.ada)
            await #expect(throws: APIError.friendRequestsClosed) {
                try await node.act(.requestFriend(scene.ada.userID), as: eve)
            }
            try await node.act(.requestFriend(scene.ada.userID), as: scene.bob)
            try await node.act(
                .updateSettings, ["friend_source_flags": ["all": false, "mutual_friends": true]], as: scene.ada)
            await #expect(throws: APIError.friendRequestsClosed) {
                try await node.act(.requestFriend(scene.ada.userID), as: scene.owner)
            }
            try await node.act(.setRelationship(scene.bob.userID), as: scene.ada)
            try await node.befriend(scene.bob, scene.owner)
            try await node.act(.requestFriend(scene.ada.userID), as: scene.owner)
        }
    }

    @Test func theLanguageThatIsSetIsTheAccounts() async throws {
        try await TestNode.run { node in
            let ada = try await node.person("ada")
            let client = try await node.connect(ada)
            try await node.act(.updateSettings, ["locale": "de"], as: ada)
            await client.until(.userSettingsUpdate)
            #expect(client.bodies(.userUpdate).map { $0["locale"] } == ["de"])
            #expect(try await node.act(.get, as: ada)["locale"] == "de")
            #expect(try await Users(node.database).find(ada.userID)?.locale == "de")
        }
    }
}
