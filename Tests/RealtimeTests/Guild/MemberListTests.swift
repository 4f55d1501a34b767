import FluxCore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

@Suite struct MemberListTests {
    /// A client: it knows only what the events have told it.
    private struct Follower {
        var updates: MemberListUpdates
        var shown = 0
        var groups: JSON = []
        var userIDs: [UserID] = []
        var members: [UserID: JSON] = [:]
        var statuses: [UserID: String] = [:]
        var random = SplitMix64(seed: 1)

        init(_ channelID: ChannelID, _ first: Int, _ last: Int) throws {
            let range = MemberListRange(guildID: GuildWorld.guildID, channelID: channelID, first: first, last: last)
            updates = MemberListUpdates(range: try #require(range))
        }

        /// Asks as a loop does. - Returns: the event, if there is one.
        @discardableResult
        mutating func read(_ state: inout GuildState, takes: Bool = true) throws -> JSON? {
            let request = MemberListRequest(range: updates.range, knownDigest: updates.page?.digest)
            while !state.placeMembers(limit: 7, seed: random.next()) {}
            var budget = 2
            while !state.findViewers(of: request.range.channelID, budget: &budget) { budget = 2 }
            let page = state.memberList(request)
            updates.take(try #require(page))
            guard takes, shown < updates.version else { return nil }
            let event = try JSON.parse(updates.event(after: shown).body)
            shown = updates.version
            groups = try #require(event["groups"])
            userIDs = event["user_ids"]?.arrayValue?.compactMap(\.snowflakeValue) ?? userIDs
            for member in event["members"]?.arrayValue ?? [] {
                let id = try #require(member["user"]?["id"]?.snowflakeValue)
                (members[id], statuses[id]) = (member, nil)
            }
            for presence in event["presences"]?.arrayValue ?? [] {
                statuses[try #require(presence["user"]?["id"]?.snowflakeValue)] = presence["status"]?.stringValue
            }
            return event
        }

        /// Compares with the list that is filtered and sorted from nothing.
        func check(_ world: inout GuildWorld) throws {
            let viewers = world.state.holders(of: .viewChannel, in: updates.range.channelID, at: world.now)
            let state = world.state
            let hoisted = state.orderedRoles.reversed().filter(\.hoist).map(\.id)
            let names = hoisted.map(\.description) + ["online", "offline"]
            let sorted = viewers.compactMap { state.members[$0] }.map { entry in
                let online = hoisted.firstIndex(where: entry.member.roles.contains) ?? hoisted.count
                let group = state.presences[entry.user.id] == nil ? hoisted.count + 1 : online
                return (group, (entry.member.nick ?? entry.user.username).lowercased(), entry.user.id)
            }.sorted(by: <)
            let counts = names.indices.map { group in sorted.count { $0.0 == group } }
            #expect(
                groups == .array(zip(names, counts).filter { $1 > 0 }.map { ["id": .string($0), "count": JSON($1)] }))
            let rows = updates.range.rows
            #expect(userIDs == sorted.dropFirst(rows.lowerBound).prefix(rows.count).map(\.2))
            for id in userIDs {
                #expect(members[id] == (try world.state.fullBody(of: id).map { try JSON.parse($0) }))
                #expect(statuses[id] == state.presences[id]?.status.rawValue)
            }
        }
    }

    private static func add(_ id: UInt64, named name: String, to world: inout GuildWorld) {
        let member = Member(userID: UserID(id), guildID: GuildWorld.guildID, roles: [], joinedAt: world.now)
        world.state.insert(member, User(id: UserID(id), username: name, isBot: false))
    }

    @Test(arguments: [1, 2] as [UInt64]) func followersShowTheListWhateverHappens(seed: UInt64) throws {
        var (world, random) = (GuildWorld(), GuildRandom(seed: seed))
        for id in 20..<30 as Range<UInt64> {
            world.users[UserID(id)] = User(id: UserID(id), username: "user\(id)", isBot: false)
            Self.add(id, named: "user\(id)", to: &world)
        }
        var followers: [ChannelID: Follower] = [:]
        for _ in 0..<300 {
            let (operation, caller, body) = random.command(for: world)
            _ = world.refusal(operation, by: caller, body)
            let member = world.state.memberIDs[random.below(world.state.members.count)]
            let roles = world.state.orderedRoles.dropFirst().map(\.id)
            switch random.below(6) {
            case 0:
                _ = world.refusal(.updateOwnMember, by: member, ["nick": .string(["a", "B", "z"][random.below(3)])])
            case 1 where !roles.isEmpty:
                let owner = world.state.guild.ownerID
                _ = world.refusal(
                    .updateRole(roles[random.below(roles.count)]), by: owner, ["hoist": .bool(random.below(3) > 0)])
            default: _ = world.state.apply(Presence(userID: member, status: PresenceStatus.allCases[random.below(5)]))
            }
            if random.below(100) == 0 { world.state.memberOrder = nil }
            for id in world.state.channels.keys.sorted().prefix(4) {
                var follower = try followers[id] ?? Follower(id, random.below(3), 7)
                let takes = random.below(4) > 0
                try follower.read(&world.state, takes: takes)
                if takes { try follower.check(&world) }
                followers[id] = follower
            }
        }
    }

    @Test func rangesHoldWhileBlocksFillAndEmpty() throws {
        var (world, random) = (GuildWorld(), GuildRandom(seed: 3))
        let ids = 100..<UInt64(100 + 3 * MemberOrder.blockSize)
        for id in ids { Self.add(id, named: "n\(random.below(1000))", to: &world) }
        var followers = try [0, 450, 1500].map { try Follower(GuildWorld.general, $0, $0 + 99) }
        for (status, step) in [(PresenceStatus.offline, 1), (.online, 2), (.idle, 1), (.invisible, 1)] {
            for id in ids where id.isMultiple(of: UInt64(step)) {
                _ = world.state.apply(Presence(userID: UserID(id), status: status))
            }
            for index in followers.indices {
                try followers[index].read(&world.state)
                try followers[index].check(&world)
            }
        }
    }

    @Test func anEventHoldsOnlyWhatHasChanged() throws {
        var world = GuildWorld()
        var follower = try Follower(GuildWorld.general, 0, 0)
        _ = world.state.apply(Presence(userID: GuildWorld.moderator, status: .online))
        #expect(try follower.read(&world.state)?["members"]?.arrayValue?.count == 1)
        #expect(try follower.read(&world.state) == nil)
        _ = world.state.apply(Presence(userID: GuildWorld.plain, status: .online))
        let counts = try #require(try follower.read(&world.state))
        #expect(counts["user_ids"] == JSON?.none)
        #expect(counts["groups"] == [["id": "online", "count": 2], ["id": "offline", "count": 2]])

        follower = try Follower(GuildWorld.general, 0, 99)
        try follower.read(&world.state)
        _ = world.state.apply(Presence(userID: GuildWorld.plain, status: .dnd))
        #expect(try follower.read(&world.state)?["members"]?.arrayValue?.count == 1)
    }

    @Test func namesAreSortedWithoutCaseAndAccents() {
        #expect(
            ["Zoe", "Ärmel", "Ｂob", "Việt"].map(NameKey.init) == ["zoe", "armel", "bob", "viet"].map(NameKey.init))
        let names = ["a", "a long name that ends in a", "a long name that ends in B", "Äb", "b", "я", "山"]
        #expect(names.reversed().sorted { NameKey($0) < NameKey($1) } == names)
    }

    @Test func aLargeGuildPublishesPresencesOnlyForThoseWhoHearThem() {
        let users = (1...UInt64(PresenceBacklog.batch + 1)).map { UserID($0) }
        var backlog = PresenceBacklog(at: 0)
        func admit(_ userID: UserID, isLearned: Bool = false, of count: Int = 1000) -> Bool {
            backlog.admit(userID, isLearned: isLearned, memberCount: count)
        }
        #expect(admit(users[0], of: PresenceBacklog.smallGuild))
        #expect((users + users).filter { admit($0) } == [])
        #expect(backlog.takeDue(at: 1000) == [])

        var unheard = backlog
        #expect(unheard.takeDue(at: PresenceBacklog.gracePeriod) == [])
        #expect(!unheard.isPending)

        // A relay comes late to a new owner: its sessions get each member once, a batch at a time.
        backlog.isHeard = true
        let batches = [backlog.takeDue(at: 2000), backlog.takeDue(at: 3000)]
        #expect(batches.map(\.count) == [PresenceBacklog.batch, 1])
        #expect(batches.joined().sorted() == users)
        #expect([admit(users[0]), admit(users[1], isLearned: true)] == [true, false])
    }
}
