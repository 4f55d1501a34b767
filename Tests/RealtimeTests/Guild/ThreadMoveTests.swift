import FluxCore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// Who may move a thread where, and the limits that it meets there.
@Suite struct ThreadMoveTests {
    private struct World {
        var guild = GuildWorld(modPermissions: .manageThreads)

        mutating func make(_ operation: GuildOperation, _ body: JSON) throws -> ChannelID {
            try #require(try guild.perform(operation, body).json()["id"]?.snowflakeValue)
        }

        mutating func channel(_ type: Int = 0, nsfw: Bool = false) throws -> ChannelID {
            try make(.createChannel, ["name": "room", "type": JSON(type), "nsfw": .bool(nsfw)])
        }

        mutating func thread(in parent: ChannelID = GuildWorld.general, type: Int = 11) throws -> ChannelID {
            try make(.thread(.start, parent), ["name": "plans", "type": JSON(type)])
        }

        mutating func overwrite(_ id: ChannelID, allow: Permissions = [], deny: Permissions = []) throws {
            _ = try guild.perform(
                .setOverwrite(id, target: GuildWorld.moderator),
                ["type": 1, "allow": .string("\(allow.rawValue)"), "deny": .string("\(deny.rawValue)")])
        }

        /// The code of the refusal, if there is one.
        mutating func move(_ id: ChannelID, to parent: ChannelID, by user: UserID = GuildWorld.moderator) -> Int? {
            guild.refusal(.updateChannel(id), by: user, ["parent_id": JSON(parent)])
        }

        mutating func warnings(_ id: ChannelID, to parent: ChannelID) throws -> [ThreadMove.Warning]? {
            try guild.perform(.permissions(.preview), ["thread": ["id": JSON(id), "parent_id": JSON(parent)]])
                .plan.preview?.warnings
        }
    }

    @Test func bothEndsNeedPermissions() throws {
        var world = World()
        let (thread, new) = (try world.thread(), try world.channel())
        #expect(world.move(thread, to: new, by: GuildWorld.plain) == 50013)
        #expect(world.move(thread, to: GuildWorld.hidden) == 50001)
        let needs: [(ChannelID, Permissions)] = [
            (GuildWorld.general, .manageThreads), (GuildWorld.general, .readMessageHistory), (new, .manageThreads),
            (new, .createPublicThreads),
        ]
        for (channel, permission) in needs {
            try world.overwrite(channel, deny: permission)
            #expect(world.move(thread, to: new) == 50013)
            try world.overwrite(channel)
        }
        #expect(world.move(thread, to: new) == nil)
        #expect(world.guild.state.threads.activePlaces().map(\.parentID) == [new])
    }

    @Test func theParentMustBeAbleToHoldIt() throws {
        var world = World()
        let (open, closed) = (try world.thread(), try world.thread(type: 12))
        for parent in [GuildWorld.category, try world.channel(2), closed, open, ChannelID(77)] {
            #expect(world.move(open, to: parent) == 50035)
        }
        for type in [5, 15] { #expect(world.move(closed, to: try world.channel(type)) == 50035) }
    }

    @Test(arguments: [JSON(GuildWorld.general), .null, 0, ""])
    func aParentThatNamesNoOtherChannelIsIgnored(parent: JSON) throws {
        var world = World()
        let started = try world.guild.perform(
            .thread(.start, GuildWorld.general), by: GuildWorld.bot, ["name": "plans", "type": 11])
        let id = try #require(try started.json()["id"]?.snowflakeValue)
        let outcome = try world.guild.perform(
            .updateChannel(id), by: GuildWorld.bot, ["name": "new", "parent_id": parent])
        #expect(outcome.kinds == [.threadUpdate] && world.guild.state.threads[id]?.parentID == GuildWorld.general)
    }

    @Test func liftingAnAgeRestrictionNeedsManageChannels() throws {
        var world = World()
        let (restricted, thread) = (try world.channel(nsfw: true), try world.thread())
        #expect(world.move(thread, to: restricted) == nil)
        #expect(world.move(thread, to: GuildWorld.general) == 910_181)
        #expect(try world.warnings(thread, to: GuildWorld.general) == [.ageRestrictionLifted])
        try world.overwrite(restricted, allow: .manageChannels)
        #expect(world.move(thread, to: GuildWorld.general) == nil)
    }

    @Test func publishingNeedsItsPermission() throws {
        var world = World()
        let (forum, other, thread) = (try world.channel(15), try world.channel(15), try world.thread())
        for id in [forum, other] { _ = try world.guild.perform(.setPublished(id, true), ["include_past": true]) }
        #expect(world.move(thread, to: forum) == 910_180)
        #expect(try world.warnings(thread, to: forum) == [.published])
        try world.overwrite(forum, allow: .publishChannels)
        #expect(world.move(thread, to: forum) == nil)
        // It is public already.
        #expect(world.move(thread, to: other) == nil)
    }

    @Test func onlyAnAdministratorMovesHistoryToWhereItExpires() throws {
        var world = World()
        let starter = MessageID.lowest(atMilliseconds: world.guild.now.milliseconds)
        let thread = try world.make(.thread(.start, GuildWorld.general, target: starter), ["name": "plans"])
        let (short, alike) = (try world.channel(), try world.channel())
        for id in [short, alike] { _ = try world.guild.perform(.setRetention(id), ["message_seconds": 3_600]) }
        #expect(try world.warnings(thread, to: short) == [.shorterRetention])
        world.guild.now = world.guild.now.adding(seconds: 3_601)
        #expect(try world.warnings(thread, to: short) == [.deletesHistory])
        #expect(world.move(thread, to: short) == 910_182)
        #expect(world.move(thread, to: short, by: GuildWorld.owner) == nil)
        #expect(world.move(thread, to: alike) == nil)
    }

    @Test func itCountsAgainstTheLimitOfItsNewKind() throws {
        var world = World()
        let forum = try world.channel(15)
        var posts: [ChannelID] = []
        for _ in 0...GuildLimits.activePosts {
            world.guild.now = world.guild.now.adding(seconds: 1)
            posts.append(try world.thread())
            #expect(world.move(posts[posts.count - 1], to: forum) == nil)
        }
        #expect(world.guild.state.threads.archived == [posts[0]])
        for _ in 0..<GuildLimits.activeThreads { _ = try world.thread() }
        #expect(world.move(posts[1], to: GuildWorld.general) == 160006)
        #expect(world.move(posts[0], to: GuildWorld.general) == nil)
    }
}
