import FluxCore
import FluxFuzzing
import FluxStore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// The rules of an undo that need nothing stored. test_undo.py has deletions, bans and the job.
@Suite struct UndoTests {
    /// A guild that keeps its audit entries. Its moderator is an administrator above all other roles.
    private struct Scene {
        var state: GuildState
        /// Newest first.
        var entries: [AuditEntry] = []
        private let world = GuildWorld(modPermissions: .administrator)
        private var minted: UInt64

        init() throws {
            state = world.state
            minted = Snowflake.lowest(atMilliseconds: world.now.milliseconds + 1).rawValue
            try perform(.reorderRoles, [["id": JSON(GuildWorld.mod), "position": 3]], by: GuildWorld.owner)
        }

        private mutating func request(_ operation: GuildOperation, _ body: JSON, by userID: UserID) -> GuildRequest {
            var next = minted
            minted += 1_000
            let planning = GuildPlanning(now: world.now, users: world.users) { () throws(APIError) in
                next += 1
                return Snowflake(next)
            }
            let command = GuildCommand(caller: Caller(userID: userID, isBot: false), operation: operation, body: body)
            return GuildRequest(command, planning)
        }

        mutating func perform(
            _ operation: GuildOperation, _ body: JSON = .null, by userID: UserID = GuildWorld.moderator
        )
            throws(APIError)
        {
            let request = request(operation, body, by: userID)
            var plan = try state.plan(request.command, request.planning)
            try state.finish(&plan, request)
            for case .audited(let entry) in plan.changes where userID == GuildWorld.moderator {
                entries.insert(entry, at: 0)
            }
            _ = state.apply(plan.changes, at: world.now)
        }

        /// Undoes all that the moderator did.
        @discardableResult
        mutating func undo(afterEach: (inout GuildState) -> Void = { _ in }) throws -> [UndoResult] {
            var results: [UndoResult] = []
            state.undoneAccess = UndoneAccess(entries)
            for item in UndoScope(entries).items {
                let planner = try UndoPlanner(
                    item, request(.undo(.step), .null, by: GuildWorld.owner), state)
                _ = state.apply(planner.plan.changes, at: world.now)
                results.append(planner.result)
                afterEach(&state)
            }
            return results
        }

        var roleOrder: [RoleID] { state.orderedRoles.map(\.id) }

        /// All that an undo must bring back. The order of overwrites and of a member's roles has no meaning.
        var snapshot: [String] {
            let channels = state.orderedChannels.map { channel in
                var sorted = channel
                sorted.overwrites.sort { $0.id < $1.id }
                return "\(sorted)"
            }
            let members = state.memberIDs.compactMap { state.members[$0]?.member }.map { member in
                var sorted = member
                sorted.roles.sort()
                return "\(sorted)"
            }
            return ["\(state.guild)"] + state.orderedRoles.map { "\($0)" } + channels + members
        }
    }

    private static func overwrite(allow: Permissions = [], deny: Permissions = []) -> JSON {
        ["allow": JSON(bits: allow), "deny": JSON(bits: deny)]
    }

    @Test(arguments: 1...40) func randomChangesAreUndoneExactly(seed: UInt64) throws {
        var (scene, random) = (try Scene(), FuzzGenerator(seed: seed))
        let before = scene.snapshot
        func one<Value>(_ values: [Value]) -> Value { values[Int.random(in: values.indices, using: &random)] }
        for step in 0..<40 {
            let (role, channel) = (one(scene.roleOrder), one(scene.state.orderedChannels).id)
            let bits: [Permissions] = [[], .viewChannel, .sendMessages, [.viewChannel, .kickMembers]]
            let (name, allow) = (JSON.string(one(["a", "b", "general"])), one(bits))
            let commands: [(GuildOperation, JSON)] = [
                (.update, ["name": name, "system_channel_id": JSON(channel)]),
                (.createRole, ["permissions": "8"]),
                (.updateRole(role), ["name": name, "permissions": JSON(bits: allow)]),
                (.reorderRoles, [["id": JSON(role), "position": JSON(one([1, 2, 3]))]]),
                (.createChannel, ["name": name, "type": one([0, 4])]),
                (.updateChannel(channel), ["name": name, "topic": one([.null, "t"]), "position": JSON(step)]),
                (.updateChannel(channel), ["parent_id": JSON(one(scene.state.orderedChannels).id)]),
                (.reorderChannels, [["id": JSON(channel), "parent_id": "2002", "lock_permissions": true]]),
                (
                    .setOverwrite(channel, target: role),
                    Self.overwrite(allow: allow, deny: one(bits).subtracting(allow))
                ),
                (.setOverwrite(channel, target: GuildWorld.plain), Self.overwrite(allow: allow)),
                (.deleteOverwrite(channel, target: role), .null),
                (.addRole(GuildWorld.plain, role), .null),
                (.updateMember(GuildWorld.plain), ["roles": [], "nick": one([.null, name])]),
            ]
            let (operation, body) = one(commands)
            // Some are refused, such as a text channel as a parent.
            try? scene.perform(operation, body)
        }
        #expect(scene.snapshot != before)
        let outcomes = Set(try scene.undo().map(\.outcome))
        #expect(outcomes.isSubset(of: [.undone, .unchanged]))
        #expect(scene.snapshot == before)
    }

    @Test func aValueThatSomebodyElseSetInBetweenReturns() throws {
        var scene = try Scene()
        try scene.perform(.update, ["name": "first"])
        try scene.perform(.update, ["name": "chosen"], by: GuildWorld.owner)
        try scene.perform(.update, ["name": "second"])
        try scene.undo()
        #expect(scene.state.guild.name == "chosen")
    }

    @Test func anOverwriteKeepsWhatSomebodyElseHasSetInIt() throws {
        var scene = try Scene()
        let everyone = GuildOperation.setOverwrite(GuildWorld.hidden, target: GuildWorld.guildID)
        try scene.perform(everyone, Self.overwrite(allow: .kickMembers))
        try scene.perform(
            everyone, Self.overwrite(allow: [.kickMembers, .viewChannel], deny: .sendMessages), by: GuildWorld.owner)
        let result = try #require(scene.undo().first)
        let overwrite = try #require(scene.state.channels[GuildWorld.hidden]?.overwrites.first)
        #expect(overwrite.allow == .viewChannel && overwrite.deny == .sendMessages)
        #expect(result.json(withChanges: false).elements("skipped").map { $0["reason"] } == ["changed_since"])
    }

    @Test func aCategoryDoesNotOpenAChannelThatIsInSyncByChance() throws {
        var scene = try Scene()
        try scene.perform(.updateChannel(GuildWorld.hidden), ["parent_id": "2002"], by: GuildWorld.owner)
        try scene.perform(
            .setOverwrite(GuildWorld.category, target: GuildWorld.guildID), Self.overwrite(deny: .viewChannel))
        try scene.undo()
        #expect(scene.state.channels[GuildWorld.category]?.overwrites == [])
        #expect(scene.state.visibility(of: GuildWorld.plain)?.contains(GuildWorld.hidden) == false)
    }

    @Test(arguments: [true, false]) func aChannelIsNotOpenBetweenTwoItems(isHiddenByRole: Bool) throws {
        var scene = try Scene()
        let everyone = GuildWorld.guildID
        let open = try #require(scene.state.roles[everyone]).permissions
        func hide(byRole: Bool, as userID: UserID) throws {
            let role = byRole ? open.subtracting(.viewChannel) : open
            try scene.perform(.updateRole(everyone), ["permissions": JSON(bits: role)], by: userID)
            let overwrite = Self.overwrite(deny: byRole ? [] : .viewChannel)
            try scene.perform(.setOverwrite(GuildWorld.hidden, target: everyone), overwrite, by: userID)
        }
        try hide(byRole: isHiddenByRole, as: GuildWorld.owner)
        try hide(byRole: !isHiddenByRole, as: GuildWorld.moderator)
        let results = try scene.undo { state in
            let visible = state.visibility(of: GuildWorld.plain)
            #expect(visible?.contains(GuildWorld.hidden) == false)
        }
        #expect(results.map(\.outcome) == [.undone, .undone])
    }

    /// The member's role either gets an allowance that it must lose first, or has a denial that they must get first.
    @Test(arguments: [true, false]) func aChannelIsNotOpenWhileAMemberGetsARoleBack(roleDenies: Bool) throws {
        var scene = try Scene()
        let (channel, everyone, role) = (GuildWorld.hidden, GuildWorld.guildID, GuildWorld.low)
        func deny(_ target: RoleID, _ isDenied: Bool, as userID: UserID) throws {
            let overwrite = isDenied ? Self.overwrite(deny: .viewChannel) : Self.overwrite(allow: .viewChannel)
            try scene.perform(.setOverwrite(channel, target: target), overwrite, by: userID)
        }
        try deny(everyone, !roleDenies, as: GuildWorld.owner)
        try deny(role, true, as: GuildWorld.owner)
        try scene.perform(.updateMember(GuildWorld.plain), ["roles": [JSON(role)]], by: GuildWorld.owner)
        try scene.perform(.updateMember(GuildWorld.plain), ["roles": []])
        try deny(roleDenies ? everyone : role, roleDenies, as: GuildWorld.moderator)
        let results = try scene.undo { state in
            let visible = state.visibility(of: GuildWorld.plain)
            #expect(visible?.contains(channel) == false)
        }
        #expect(results.map(\.outcome) == [.undone, .undone])
    }

    @Test func rolesSwapBackAfterANewRoleHasShiftedThem() throws {
        var scene = try Scene()
        let before = scene.roleOrder
        try scene.perform(.reorderRoles, [["id": JSON(GuildWorld.low), "position": 2]])
        try scene.perform(.createRole, [:], by: GuildWorld.owner)
        try scene.undo()
        #expect(scene.roleOrder.filter(before.contains) == before)
    }

    @Test func anEntryOfAnOlderVersionCannotBeUndone() throws {
        var scene = try Scene()
        try scene.perform(.update, ["name": "new"])
        scene.entries[0].requestID = nil
        #expect(try scene.undo().map(\.outcome) == [.impossible])
        #expect(scene.state.guild.name == "new")
    }

    @Test func aRequestIsNotSplitAtTheLimit() {
        let entries = (1...UndoSelection.entryLimit + 1).reversed().map { number in
            let id = Snowflake(UInt64(number))
            var entry = AuditEntry(id: id, guildID: GuildID(1), action: .kick, userID: nil, targetID: id)
            entry.requestID = Snowflake(UInt64(max(number, 3)))
            return entry
        }
        let scope = UndoScope(entries)
        #expect(scope.items.count == UndoSelection.entryLimit - 2 && scope.nextUntil == Snowflake(3))
        #expect(UndoScope(Array(entries.dropFirst())).nextUntil == nil)
    }
}
