import FluxCore
import FluxStore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// What survives leaving, and the limits that keep one member or one request from taking too much.
@Suite struct GuildQuotaTests {
    private let general = GuildWorld.general
    private let hidden = GuildWorld.hidden
    private let plain = GuildWorld.plain
    private let start = GuildOperation.thread(.start, GuildWorld.general)

    private func overwrite(allow: Permissions = [], deny: Permissions = []) -> JSON {
        ["type": 1, "allow": .string(allow.description), "deny": .string(deny.description)]
    }

    private func overwrites(_ count: Int, deny: Int = 64) -> JSON {
        .array((0..<count).map { ["id": JSON(Snowflake(UInt64(5_000 + $0))), "type": 1, "deny": JSON(deny)] })
    }

    private func create(_ body: JSON, in world: inout GuildWorld) throws -> ChannelID {
        let reply = try world.perform(.createChannel, body).json()
        return try #require(reply["id"]?.snowflakeValue)
    }

    @Test(arguments: ["leave", "kick", "ban"])
    func denialsAndMutesComeBackAndAllowancesDoNot(way: String) throws {
        var world = GuildWorld()
        _ = try world.perform(.createInvite(general, code: "in"))
        _ = try world.perform(
            .setOverwrite(general, target: plain),
            overwrite(allow: [.manageMessages, .addReactions], deny: [.sendMessages, .addReactions]))
        _ = try world.perform(.setOverwrite(hidden, target: plain), overwrite(allow: .viewChannel))
        _ = try world.perform(.updateMember(plain), ["mute": true])
        world.checkInvariants()
        let gone = try world.perform(
            way == "leave" ? .leave : way == "kick" ? .kick(plain) : .ban(plain),
            by: way == "leave" ? plain : GuildWorld.owner)
        #expect(gone.kinds.count { $0 == .channelUpdate } == 2)
        if way == "ban" { _ = try world.perform(.unban(plain)) }
        _ = try world.perform(.acceptInvite(code: "in"), by: plain)

        #expect(
            world.state.channels[general]?.overwrites == [
                Overwrite(id: plain, kind: .member, allow: [], deny: .sendMessages)
            ])
        let (member, visible) = (world.state.members[plain]?.member, try world.visibility(of: plain))
        #expect(member?.mute == true && member?.deaf == false && !visible.contains(hidden))
        #expect(world.state.absentMutes.isEmpty)
        world.checkInvariants()
    }

    @Test(arguments: [true, false])
    func aDeletedAccountLeavesNoRestriction(hasLeft: Bool) throws {
        var world = GuildWorld()
        _ = try world.perform(.setOverwrite(general, target: plain), overwrite(deny: .sendMessages))
        _ = try world.perform(.updateMember(plain), ["deaf": true])
        if hasLeft { _ = try world.perform(.leave, by: plain) }
        let changes = world.state.changes(with: try #require(world.users[plain]).deleted(number: 1))
        _ = world.state.apply(changes, at: world.now)
        #expect(world.state.absentMutes.isEmpty && world.state.channels[general]?.overwrites == [])
    }

    @Test func theOldestMuteMakesRoom() throws {
        var world = GuildWorld()
        for number in 0..<GuildLimits.absentMutes {
            world.state.absentMutes[UserID(UInt64(100 + number))] = AbsentMute(
                mute: true, deaf: false, leftAt: world.now.adding(seconds: Int64(number) - 100_000))
        }
        _ = try world.perform(.updateMember(plain), ["mute": true])
        _ = try world.perform(.leave, by: plain)
        let mutes = world.state.absentMutes
        #expect(mutes.count == GuildLimits.absentMutes && mutes[UserID(100)] == nil && mutes[plain] != nil)
    }

    @Test func aQuotaKeepsItsLastTenthForModerators() {
        func admits(used: Int, own: Int, isModerator: Bool = false) -> Bool {
            (try? Quota.invites.requireRoom(used: used, own: own, isModerator: isModerator)) != nil
        }
        #expect(admits(used: 899, own: 99) && !admits(used: 900, own: 0) && !admits(used: 100, own: 100))
        #expect(admits(used: 999, own: 999, isModerator: true) && !admits(used: 1_000, own: 0, isModerator: true))
    }

    @Test func aMemberGetsATenthOfTheInvites() throws {
        var world = GuildWorld()
        let body: JSON = ["unique": true, "max_age": 60]
        let refusals = (0...100).map { world.refusal(.createInvite(general, code: "c\($0)"), by: plain, body) }
        #expect(refusals == Array(repeating: nil, count: 100) + [30016])
        _ = try world.perform(.createInvite(general, code: "other"), by: GuildWorld.bot, body)
        world.now = world.now.adding(seconds: 60)
        _ = try world.perform(.createInvite(general, code: "later"), by: plain, body)
        #expect(world.state.invites.all.count == 102 - GuildLimits.invitesCleared)
    }

    @Test func startedAndUnarchivedThreadsCountAgainstAMember() throws {
        var world = GuildWorld()
        let body: JSON = ["name": "t", "type": 11]
        let reply = try world.perform(start, body).json()
        let old = try #require(reply["id"]?.snowflakeValue)
        _ = try world.perform(.updateChannel(old), ["archived": true])
        _ = try world.perform(.thread(.reopen, old), by: plain)
        let refusals = (0..<100).map { _ in world.refusal(start, by: plain, body) }
        #expect(refusals == Array(repeating: nil, count: 99) + [160006])
        _ = try world.perform(.updateChannel(old), ["archived": true])
        _ = try world.perform(start, by: plain, body)
        let reopenings = [
            world.refusal(.thread(.reopen, old), by: plain),
            world.refusal(.updateChannel(old), by: plain, ["archived": false]),
            world.refusal(.thread(.reopen, old), by: GuildWorld.moderator),
        ]
        #expect(reopenings == [160006, 160006, nil])
    }

    @Test func archivedThreadsCountAgainstNoLimit() throws {
        var world = GuildWorld()
        for number in 0..<UInt64(5_000) {
            var thread = Channel(id: ChannelID(10_000 + number), kind: .publicThread, parentID: general, ownerID: plain)
            thread.thread = ThreadDetails(createdAt: world.now)
            thread.thread?.isArchived = true
            world.state.threads.insert(thread)
        }
        let refusal = world.refusal(start, by: plain, ["name": "t"])
        #expect(refusal == nil)
    }

    @Test func slowModeAllowsOneThreadInEachInterval() throws {
        var world = GuildWorld()
        _ = try world.perform(.updateChannel(general), ["rate_limit_per_user": 60])
        let callers = [plain, plain, GuildWorld.owner, GuildWorld.owner, GuildWorld.bot, GuildWorld.bot]
        let refusals = callers.map { world.refusal(start, by: $0, ["name": "t"]) }
        #expect(refusals == [nil, 429, nil, nil, nil, nil])
        world.now = world.now.adding(seconds: 60)
        _ = try world.perform(start, by: plain, ["name": "t"])
    }

    @Test func aFoundingCountsListedAndInheritedOverwrites() {
        func refusal(_ channels: [JSON]) -> Int? {
            var minted: UInt64 = 1 << 40
            let planning = GuildPlanning(now: .now(), users: [plain: User(id: plain, username: "p")]) {
                () throws(APIError) -> Snowflake in
                minted += 1
                return Snowflake(minted)
            }
            let command = GuildCommand(
                caller: Caller(userID: plain, isBot: false), operation: .create,
                body: ["name": "g", "channels": .array(channels)])
            do throws(APIError) { _ = try GuildFounding.plan(GuildID(7), command, planning) } catch {
                return error.code
            }
            return nil
        }
        let category: JSON = ["id": 1, "name": "c", "type": 4, "permission_overwrites": overwrites(250)]
        let child: JSON = ["name": "c", "parent_id": 1]
        #expect(refusal([category, child, child, child]) == nil)
        #expect(refusal([category, child, child, child, child]) == 30060)
        #expect(refusal(Array(repeating: category, count: 5)) == 30060)
    }

    @Test func aGuildHasALimitOfOverwrites() throws {
        var world = GuildWorld()
        _ = try world.perform(.deleteChannel(hidden))
        let full: JSON = ["name": "c", "permission_overwrites": overwrites(GuildLimits.overwrites)]
        let ids = try (0..<GuildLimits.overwritesOfGuild / GuildLimits.overwrites).map { _ in
            try create(full, in: &world)
        }
        let refusals = [
            world.refusal(.createChannel, full),
            world.refusal(.updateChannel(general), ["permission_overwrites": overwrites(1)]),
            world.refusal(.setOverwrite(general, target: plain), overwrite(deny: .sendMessages)),
            world.refusal(.updateChannel(ids[0]), ["permission_overwrites": overwrites(1_000, deny: 1)]),
            world.refusal(.deleteChannel(ids[0])), world.refusal(.createChannel, full),
        ]
        #expect(refusals == [30060, 30060, 30060, nil, nil, nil])
    }

    @Test func oneReorderingIsBoundedAndChangesAccessOnce() throws {
        var world = GuildWorld()
        var list = try #require(overwrites(19).arrayValue)
        list.append(["id": JSON(GuildWorld.guildID), "type": 0, "deny": .string(Permissions.viewChannel.description)])
        _ = try world.perform(.updateChannel(GuildWorld.category), ["permission_overwrites": .array(list)])
        let ids = try (0...50).map { _ in try create(["name": "c"], in: &world) }
        func moves(_ count: Int, locks: Bool) -> JSON {
            .array(
                ids.prefix(count).map {
                    ["id": JSON($0), "parent_id": JSON(GuildWorld.category), "lock_permissions": .bool(locks)]
                })
        }
        let refusals = [true, false].map { world.refusal(.reorderChannels, moves(51, locks: $0)) }
        #expect(refusals == [30060, 50035])
        var watcher = GuildWatcher(plain, try world.visibility(of: plain))
        let events = try world.perform(.reorderChannels, moves(50, locks: true)).events
        try watcher.receive(events)
        #expect(events.count { $0.control != nil } == 1)
        #expect(watcher.shown == [general, ids[50]] && watcher.received.allSatisfy { $0.kind == .channelDelete })
        world.checkInvariants()
    }

    /// A relay whose listeners were not known begins anew only if it sees a control.
    @Test func aChangeOfAccessHasAControlEvenIfNobodyListens() {
        var world = GuildWorld()
        let events = world.state.apply([.channelDeleted(general)], at: world.now) { _ in false }
        #expect(events == [.access([])])
        world.checkInvariants()
    }

    @Test func costlyPatternsAreRefusedUnlessTheyWereStored() throws {
        func rule(_ patterns: [String]) -> JSON {
            [
                "id": "7", "guild_id": "1000", "creator_id": "1", "name": "r", "event_type": 1, "trigger_type": 1,
                "enabled": true, "actions": [["type": 1]],
                "trigger_metadata": ["regex_patterns": .array(patterns.map(JSON.string))],
            ]
        }
        var world = GuildWorld()
        let created = (0..<2).map { _ in world.refusal(.safety(.createRule), rule(["a{600}"])) }
        #expect(created == [nil, 50035])

        let stored = ["b{900}", "b{800}", "b{700}c"]
        let old = try #require(ModerationRule(json: rule(stored)))
        _ = world.state.apply([.subject(AutoModChange.ruleChanged(old))], at: world.now)
        let verdicts = ["b", String(repeating: "b", count: 700) + "c"].map { text -> Int in
            let message = Message(
                id: Snowflake(5), channelID: general, guildID: GuildWorld.guildID, authorID: plain, content: text,
                seq: 1, epoch: 1)
            return world.state.screen(message, isNew: true, at: world.now).hits.count
        }
        let update = GuildOperation.safety(.updateRule, rule: Snowflake(7))
        let updated = [["name": "new"], rule(stored + ["b{9}"]), rule(["b{900}", "b{800}"])].map {
            world.refusal(update, $0)
        }
        #expect(verdicts == [0, 1] && updated == [nil, 50035, nil])
    }
}
