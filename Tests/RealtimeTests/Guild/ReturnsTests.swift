import FluxCore
import Testing

@testable import FluxCommands
@testable import FluxRealtime
@testable import FluxStore

/// What people get back after an undo, in each order of removals, deletions, restorations and joins.
struct ReturnsTests {
    /// A guild whose `plain` member has the role `low` and an overwrite that opens `hidden`, with the table of removals beside it.
    private struct Scene {
        static let (person, role, channel) = (GuildWorld.plain, GuildWorld.low, GuildWorld.hidden)

        var world = GuildWorld()
        var removals: [Removal] = []

        init() throws {
            try run(.addRole(Self.person, Self.role))
            try run(.setOverwrite(Self.channel, target: Self.person), ["allow": "1024", "deny": "2048"])
            try run(.updateMember(Self.person), ["nick": "Pau"])
            try run(.createInvite(GuildWorld.general, code: "code"))
        }

        var member: Member? { world.state.members[Self.person]?.member }
        var overwrite: Overwrite? { world.state.channels[Self.channel]?.overwrites.first { $0.id == Self.person } }
        var hasAll: Bool {
            member?.roles == [Self.role] && member?.nick == "Pau" && overwrite?.allow == .viewChannel
                && overwrite?.deny == .sendMessages
        }
        var hasNothing: Bool { member?.roles == [] && member?.nick == nil && overwrite?.allow == [] }

        /// Runs a command as the actor does, with `extra` as further changes of its plan. Returns the id of its last audit entry.
        @discardableResult
        mutating func run(
            _ operation: GuildOperation = .listRoles, _ body: JSON = .null, by caller: UserID = GuildWorld.owner,
            extra: [GuildChange] = []
        ) throws -> Snowflake {
            world.now = world.now.adding(seconds: 60)
            var id = Snowflake.lowest(atMilliseconds: world.now.milliseconds)
            let planning = GuildPlanning(now: world.now, users: world.users) {
                id = Snowflake(id.rawValue + 1)
                return id
            }
            planning.lookups.give(Dictionary(grouping: removals, by: \.userID), to: Returns.removals)
            planning.lookups.give(
                Dictionary(grouping: removals, by: \.entryID).mapValues { $0.map(\.userID) }, to: Returns.removedPeople)
            planning.lookups.give([Self.role: [Self.person], Self.channel: [Self.person]], to: Returns.waitingMembers)
            let command = GuildCommand(caller: Caller(userID: caller, isBot: false), operation: operation, body: body)
            let request = GuildRequest(command, planning)
            var plan = try world.state.plan(command, planning)
            plan.changes += extra
            try world.state.complete(&plan, request)
            plan.changes += try world.state.auditEntries(for: plan.changes, request).map(GuildChange.audited)
            for case .subject(ReturnChange.stored(let changed)) in plan.changes {
                removals = removals.map { old in changed.first { $0.entryID == old.entryID } ?? old }
            }
            removals = (removals + world.state.removals(in: plan.changes)).map {
                Removal(of: $0.userID, in: GuildWorld.guildID, entryID: $0.entryID, body: $0.body)
            }
            _ = world.state.apply(plan.changes, at: world.now)
            world.checkInvariants()
            return id
        }

        mutating func kick() throws -> Snowflake { try run(.kick(Self.person)) }
        mutating func join() throws { try run(.acceptInvite(code: "code"), by: Self.person) }
        mutating func undo(_ entry: Snowflake) throws { try run(extra: [.subject(RemovalChange.undone(entry: entry))]) }

        /// Deletes the role and the channel, and returns the code that restores them.
        mutating func delete() throws -> (inout Scene) throws -> Void {
            var role = try #require(world.state.roles[Self.role])
            let channel = try #require(world.state.channels[Self.channel])
            let holders = world.state.roleHolders[Self.role] ?? []
            try run(.deleteChannel(Self.channel))
            try run(.deleteRole(Self.role))
            role.position = world.state.roles.count
            return { [moment = world.now, role] scene in
                let state = scene.world.state
                var reduced = channel
                reduced.overwrites = channel.overwrites.compactMap {
                    $0.kind == .role || state.hasStayed($0.id, since: moment) ? $0 : $0.denial
                }
                let given = holders.filter { state.hasStayed($0, since: moment) }.compactMap { id -> GuildChange? in
                    var member = state.members[id]?.member
                    member?.roles.append(role.id)
                    return member.map(GuildChange.memberUpdated)
                }
                let causes: [RemovalChange] = [
                    .roleRestored(role.id, holders: holders, deletedAt: moment),
                    .channelRestored(channel, deletedAt: moment),
                ]
                try scene.run(
                    extra: [.roleCreated(role), .channelCreated(reduced)] + given + causes.map { .subject($0) })
            }
        }
    }

    @Test func everyOrderOfUndoJoinAndRestorationGivesAllBack() throws {
        for isDeletedFirst in [true, false] {
            for order in ["ujr", "urj", "jur", "jru", "ruj", "rju"] {
                var scene = try Scene()
                let early = isDeletedFirst ? try scene.delete() : nil
                let entry = try scene.kick()
                let restore = try early ?? scene.delete()
                for step in order {
                    #expect(!scene.hasAll)
                    switch step {
                    case "u": try scene.undo(entry)
                    case "j": try scene.join()
                    default: try restore(&scene)
                    }
                }
                #expect(scene.hasAll, "\(order), deleted first: \(isDeletedFirst)")
            }
        }
    }

    @Test func aRestorationAloneGivesNothingBack() throws {
        var scene = try Scene()
        let restore = try scene.delete()
        _ = try scene.kick()
        try restore(&scene)
        try scene.join()
        #expect(scene.hasNothing)
    }

    @Test func aLaterBanHoldsAllBackUntilItIsUndoneToo() throws {
        var scene = try Scene()
        try scene.undo(scene.kick())
        let ban = try scene.run(.ban(Scene.person))
        try scene.run(.unban(Scene.person))
        try scene.join()
        #expect(scene.hasNothing)
        try scene.undo(ban)
        #expect(scene.hasAll)
    }

    @Test func undoingOnlyTheLaterOfTwoKicksGivesWhatThatOneTook() throws {
        var scene = try Scene()
        let first = try scene.kick()
        try scene.join()
        try scene.undo(scene.kick())
        try scene.join()
        #expect(scene.hasNothing)
        try scene.undo(first)
        #expect(scene.hasAll)
    }

    @Test func nothingIsGivenTwice() throws {
        var scene = try Scene()
        let (joinedAt, entry) = (scene.member?.joinedAt, try scene.kick())
        try scene.undo(entry)
        try scene.join()
        #expect(scene.hasAll && scene.member?.joinedAt == joinedAt)
        try scene.run(.removeRole(Scene.person, Scene.role))
        try scene.undo(entry)
        #expect(scene.member?.roles == [])
        try scene.run(.leave, by: Scene.person)
        try scene.join()
        #expect(scene.hasNothing && scene.member?.joinedAt == scene.world.now)
    }

    @Test func aDenialThatWasAddedSinceHolds() throws {
        var scene = try Scene()
        let entry = try scene.kick()
        try scene.join()
        try scene.run(.setOverwrite(Scene.channel, target: Scene.person), ["deny": "1024"])
        try scene.undo(entry)
        #expect(scene.member?.roles == [Scene.role] && scene.overwrite?.allow == [])
    }

    @Test func aTimeOutOfALaterMembershipHolds() throws {
        var scene = try Scene()
        let entry = try scene.kick()
        try scene.join()
        let end = scene.world.now.adding(seconds: 86_400)
        try scene.run(.updateMember(Scene.person), ["communication_disabled_until": .string(end.description)])
        try scene.run(.leave, by: Scene.person)
        try scene.undo(entry)
        try scene.join()
        #expect(scene.hasAll && scene.member?.isTimedOut(at: scene.world.now) == true)
    }

    @Test func anAmendedRemovalReturnsAsAmended() throws {
        var scene = try Scene()
        let end = scene.world.now.adding(seconds: 86_400)
        try scene.run(.updateMember(Scene.person), ["communication_disabled_until": .string(end.description)])
        let entry = try scene.kick()
        var removal = try #require(scene.removals.first)
        removal.member?.roles = [GuildWorld.high]
        removal.member?.timedOutUntil = nil
        try scene.run(extra: [.subject(RemovalChange.undone(entry: entry)), .subject(RemovalChange.amended(removal))])
        try scene.join()
        #expect(scene.member?.roles == [GuildWorld.high] && scene.member?.timedOutUntil == nil)
    }
}
