import FluxCore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// Custom emoji: who may change them, and who hears of it.
@Suite struct GuildEmojiTests {
    private static let id = EmojiID(77)
    private static let create = GuildOperation.createEmoji(id, isAnimated: true)

    @Test func everybodySeesAnEmojiFromItsBeginningToItsEnd() throws {
        var world = GuildWorld()
        let made = try world.perform(Self.create, ["name": "party_cat"])
        #expect(made.plan.reply.status == 201)
        #expect(made.kinds == [.guildEmojisUpdate])
        let emoji = try made.json()
        #expect(emoji["name"] == "party_cat")
        #expect(emoji["animated"] == true)
        #expect(emoji["user"]?["id"] == "1")

        let named = try world.perform(.updateEmoji(Self.id), ["name": "cat"])
        let told = try JSON.parse(try #require(named.events.first).body)
        #expect(told["guild_id"] == JSON(GuildWorld.guildID))
        #expect(told["emojis"]?.arrayValue?.map { $0["name"] } == ["cat"])
        // To change nothing tells nobody.
        #expect(try world.perform(.updateEmoji(Self.id), [:]).events.isEmpty)

        #expect(try world.perform(.listEmojis, by: GuildWorld.plain).json().arrayValue?.count == 1)
        #expect(try world.perform(.emoji(Self.id), by: GuildWorld.plain).json()["name"] == "cat")
        let opening = try JSON.parse(
            world.opening(for: GuildWorld.plain, largeThreshold: 50, wantsPresences: false).body)
        #expect(opening["emojis"]?.arrayValue?.count == 1)

        #expect(try world.perform(.deleteEmoji(Self.id)).kinds == [.guildEmojisUpdate])
        for operation in [GuildOperation.emoji(Self.id), .updateEmoji(Self.id), .deleteEmoji(Self.id)] {
            #expect(world.refusal(operation) == 10014)
        }
        world.checkInvariants()
    }

    @Test func whatIsNoNameIsRefused() {
        var world = GuildWorld()
        for name in ["", "a", "with space", "é_é", "a:b", .string(String(repeating: "x", count: 33)), 5, nil] as [JSON]
        {
            #expect(world.refusal(Self.create, ["name": name]) == 50035)
        }
        #expect(world.refusal(Self.create) == 50035)
    }

    @Test func emojiNeedTheirRight() {
        var world = GuildWorld()
        #expect(world.refusal(Self.create, by: GuildWorld.plain, ["name": "cat"]) == 50013)
        #expect(world.refusal(Self.create, by: GuildWorld.stranger, ["name": "cat"]) == 50001)
        for number in 0..<GuildLimits.emojis {
            #expect(world.refusal(.createEmoji(EmojiID(UInt64(number + 1)), isAnimated: false), ["name": "cat"]) == nil)
        }
        #expect(world.refusal(.createEmoji(EmojiID(9_999), isAnimated: false), ["name": "cat"]) == 30008)
    }
}
