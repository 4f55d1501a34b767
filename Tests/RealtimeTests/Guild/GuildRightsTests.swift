import FluxCore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// Who may do what: each row tries to do what the rules of protocol 4 forbid, and what they allow.
@Suite struct GuildRightsTests {
    @Test(
        arguments: [
            .update, .createChannel, .reorderChannels, .updateChannel(GuildWorld.general),
            .deleteChannel(GuildWorld.general), .setOverwrite(GuildWorld.general, target: GuildWorld.low),
            .deleteOverwrite(GuildWorld.general, target: GuildWorld.low), .createRole, .updateRole(GuildWorld.low),
            .reorderRoles, .deleteRole(GuildWorld.low), .addRole(GuildWorld.plain, GuildWorld.low),
            .removeRole(GuildWorld.plain, GuildWorld.low), .kick(GuildWorld.bot), .ban(GuildWorld.bot),
            .unban(GuildWorld.bot), .getBan(GuildWorld.bot), .listBans(before: nil, after: nil, limit: 10),
            .listInvites(nil), .addBot(UserID(5), permissions: []), .delete,
        ] as [GuildOperation])
    func aPlainMemberMayNot(operation: GuildOperation) {
        var world = GuildWorld()
        // A body without sense shows that rights are looked at before the form.
        #expect(world.refusal(operation, by: GuildWorld.plain, ["name": 5, "nick": 5]) == 50013)
        #expect(world.refusal(operation, by: GuildWorld.stranger) == 50001)
    }

    @Test func rolesAtOrAboveOnesOwnAreOutOfReach() {
        var world = GuildWorld()
        let moderator = GuildWorld.moderator
        for role in [GuildWorld.mod, GuildWorld.high] {
            #expect(world.refusal(.updateRole(role), by: moderator, ["name": "x"]) == 50013)
            #expect(world.refusal(.deleteRole(role), by: moderator) == 50013)
            #expect(world.refusal(.addRole(GuildWorld.plain, role), by: moderator) == 50013)
            #expect(
                world.refusal(.updateMember(GuildWorld.plain), by: moderator, ["roles": [JSON(role)]]) == 50013)
        }
        #expect(world.refusal(.addRole(GuildWorld.plain, GuildWorld.low), by: moderator) == nil)
        #expect(world.refusal(.updateRole(GuildWorld.low), by: moderator, ["name": "x"]) == nil)
        #expect(world.refusal(.deleteRole(GuildWorld.low), by: moderator) == nil)
        world.checkInvariants()
    }

    @Test func nobodyGrantsWhatTheyLack() {
        var world = GuildWorld()
        let moderator = GuildWorld.moderator
        let lacked = JSON.string(Permissions.muteMembers.description)
        let held = JSON.string(Permissions.kickMembers.description)
        #expect(world.refusal(.createRole, by: moderator, ["permissions": lacked]) == 50013)
        #expect(world.refusal(.createRole, by: moderator, ["permissions": held]) == nil)
        #expect(world.refusal(.updateRole(GuildWorld.low), by: moderator, ["permissions": lacked]) == 50013)
        #expect(world.refusal(.updateRole(GuildWorld.low), by: moderator, ["permissions": 8]) == 50013)
        let overwrite = GuildOperation.setOverwrite(GuildWorld.general, target: GuildWorld.plain)
        #expect(world.refusal(overwrite, by: moderator, ["type": 1, "allow": lacked, "deny": "0"]) == 50013)
        #expect(world.refusal(overwrite, by: moderator, ["type": 1, "allow": held, "deny": "0"]) == nil)
        // Taking a denial away is granting, too.
        #expect(world.refusal(overwrite, ["type": 1, "allow": "0", "deny": lacked]) == nil)
        #expect(world.refusal(overwrite, by: moderator, ["type": 1, "allow": "0", "deny": "0"]) == 50013)
        #expect(
            world.refusal(.deleteOverwrite(GuildWorld.general, target: GuildWorld.plain), by: moderator) == 50013)
        #expect(
            world.refusal(
                .createChannel, by: moderator,
                ["name": "x", "permission_overwrites": [["id": "3", "type": 1, "allow": lacked, "deny": "0"]]]) == 50013
        )
        #expect(world.refusal(.createRole, ["permissions": lacked]) == nil)
        world.checkInvariants()
    }

    @Test func membersAtOrAboveAndTheOwnerAreOutOfReach() throws {
        var world = GuildWorld()
        _ = try world.perform(.addRole(GuildWorld.plain, GuildWorld.high))
        for target in [GuildWorld.plain, GuildWorld.owner, GuildWorld.moderator] {
            #expect(world.refusal(.kick(target), by: GuildWorld.moderator) == 50013)
            #expect(world.refusal(.ban(target), by: GuildWorld.moderator) == 50013)
            #expect(
                world.refusal(
                    .updateMember(target), by: GuildWorld.moderator,
                    ["communication_disabled_until": "2030-01-01T00:00:00Z"])
                    == 50013)
        }
        #expect(world.refusal(.updateMember(GuildWorld.plain), by: GuildWorld.moderator, ["nick": "x"]) == 50013)
        #expect(world.refusal(.kick(GuildWorld.owner)) == 50013)
        #expect(world.refusal(.kick(GuildWorld.bot), by: GuildWorld.moderator) == nil)
        #expect(world.refusal(.leave) == 50013)
    }

    @Test func nicknamesOfOneselfAndOfOthersNeedDifferentRights() throws {
        var world = GuildWorld()
        #expect(world.refusal(.updateOwnMember, by: GuildWorld.plain, ["nick": "p"]) == nil)
        #expect(world.refusal(.updateMember(GuildWorld.plain), by: GuildWorld.plain, ["nick": "q"]) == nil)
        #expect(world.refusal(.updateMember(GuildWorld.bot), by: GuildWorld.plain, ["nick": "q"]) == 50013)
        _ = try world.perform(.updateRole(GuildWorld.guildID), ["permissions": "0"])
        #expect(world.refusal(.updateOwnMember, by: GuildWorld.plain, ["nick": "p"]) == 50013)
    }

    @Test func onlyTheOwnerGivesTheGuildAway() throws {
        var world = GuildWorld()
        #expect(world.refusal(.update, by: GuildWorld.moderator, ["owner_id": "2"]) == 50013)
        #expect(world.refusal(.update, ["owner_id": "9"]) == 50035)
        #expect(world.refusal(.update, ["owner_id": "4"]) == 50035)
        _ = try world.perform(.update, ["owner_id": "3"])
        #expect(world.state.guild.ownerID == GuildWorld.plain)
        world.checkInvariants()
        #expect(world.refusal(.delete) == 50013)
        #expect(world.refusal(.delete, by: GuildWorld.plain) == nil)
        #expect(world.refusal(.get(withCounts: false)) == 10004)
    }

    @Test func aTimeOutStopsEverythingButReading() throws {
        var world = GuildWorld()
        let end = JSON.string(world.now.adding(seconds: 60).iso8601)
        let muted = try world.perform(
            .updateMember(GuildWorld.moderator), ["communication_disabled_until": end])
        #expect(try muted.json()["communication_disabled_until"] == end)
        world.checkInvariants()
        #expect(world.refusal(.createRole, by: GuildWorld.moderator) == 50013)
        #expect(world.refusal(.updateChannel(GuildWorld.general), by: GuildWorld.moderator, ["name": "x"]) == 50013)
        world.now = world.now.adding(seconds: 61)
        #expect(world.refusal(.createRole, by: GuildWorld.moderator) == nil)
        let tooLong = JSON.string(world.now.adding(seconds: 40 * 86_400).iso8601)
        #expect(
            world.refusal(.updateMember(GuildWorld.plain), ["communication_disabled_until": tooLong]) == 50035)
    }

    /// It lasts until the time that it names, whoever leaves, is kicked or banned, and comes back.
    @Test func aTimeOutOutlivesLeaving() throws {
        var world = GuildWorld()
        let end = world.now.adding(seconds: 60)
        _ = try world.perform(.createInvite(GuildWorld.general, code: "c"))
        _ = try world.perform(
            .updateMember(GuildWorld.plain), ["communication_disabled_until": .string(end.iso8601)])
        for removal in [GuildOperation.leave, .kick(GuildWorld.plain), .ban(GuildWorld.plain)] {
            _ = try world.perform(removal, by: removal == .leave ? GuildWorld.plain : GuildWorld.owner)
            #expect(!world.state.isMember(GuildWorld.plain))
            if removal == .ban(GuildWorld.plain) { _ = try world.perform(.unban(GuildWorld.plain)) }
            _ = try world.perform(.acceptInvite(code: "c"), by: GuildWorld.plain)
            #expect(world.state.members[GuildWorld.plain]?.member.timedOutUntil == end)
        }
        _ = try world.perform(.leave, by: GuildWorld.plain)
        world.now = end
        _ = try world.perform(.acceptInvite(code: "c"), by: GuildWorld.plain)
        #expect(world.state.members[GuildWorld.plain]?.member.timedOutUntil == nil)
    }

    @Test func administratorsCannotBeTimedOut() throws {
        var world = GuildWorld()
        _ = try world.perform(.updateRole(GuildWorld.mod), ["permissions": "8"])
        let end = JSON.string(world.now.adding(seconds: 60).iso8601)
        let timeOut = GuildOperation.updateMember(GuildWorld.moderator)
        #expect(world.refusal(timeOut, ["communication_disabled_until": end]) == 50013)
        // One from before they were can be lifted.
        #expect(world.refusal(timeOut, ["communication_disabled_until": nil]) == nil)
    }

    /// The verification level keeps newcomers from writing: from 2 on new accounts, from 3 on new members.
    @Test func newcomersWriteWhenTheLevelLetsThem() throws {
        var world = GuildWorld()
        func mayWrite(_ id: UserID = GuildWorld.plain) -> Bool { world.state.silence(of: id, at: world.now) == nil }
        #expect(mayWrite())
        _ = try world.perform(.update, ["verification_level": 2])
        #expect(mayWrite())
        let now = world.now
        world.users[GuildWorld.plain]?.createdAt = now
        let newcomer = try #require(world.users[GuildWorld.plain])
        _ = world.state.apply([.userChanged(newcomer)], at: now)
        #expect(!mayWrite() && mayWrite(GuildWorld.owner) && mayWrite(GuildWorld.bot) && mayWrite(GuildWorld.moderator))
        _ = try world.perform(.updateMember(GuildWorld.plain), ["flags": 5])
        #expect(world.state.members[GuildWorld.plain]?.member.flags == 4)
        #expect(mayWrite())
        _ = try world.perform(.updateMember(GuildWorld.plain), ["flags": 0])
        world.now = world.now.adding(seconds: 300)
        #expect(mayWrite())
        _ = try world.perform(.update, ["verification_level": 3])
        #expect(!mayWrite())
        world.now = world.now.adding(seconds: 300)
        #expect(mayWrite())
        #expect(world.refusal(.updateMember(GuildWorld.bot), by: GuildWorld.plain, ["flags": 4]) == 50013)
    }

    @Test func channelsOutOfViewAreNotToBeTouchedOrTold() throws {
        var world = GuildWorld()
        #expect(world.refusal(.channel(GuildWorld.hidden), by: GuildWorld.plain) == 50001)
        #expect(world.refusal(.channel(ChannelID(7)), by: GuildWorld.plain) == 10003)
        #expect(world.refusal(.updateChannel(GuildWorld.hidden), by: GuildWorld.moderator, ["name": "x"]) == 50001)
        #expect(world.refusal(.createInvite(GuildWorld.hidden, code: "c"), by: GuildWorld.moderator) == 50001)
        let listed = try world.perform(.listChannels, by: GuildWorld.plain).json()
        #expect(listed.arrayValue?.compactMap { $0["name"]?.stringValue } == ["general", "category"])
        #expect(try world.perform(.listChannels).json().arrayValue?.count == 3)
    }

    @Test func managedRolesAreNobodysToHandOut() throws {
        var world = GuildWorld()
        world.users[UserID(50)] = User(id: UserID(50), username: "helper", isBot: true)
        _ = try world.perform(.addBot(UserID(50), permissions: [.kickMembers]))
        let role = try #require(world.state.roles.values.first { $0.managed })
        #expect(role.botID == UserID(50))
        #expect(role.position == 1)
        #expect(world.refusal(.addRole(GuildWorld.plain, role.id)) == 50013)
        #expect(world.refusal(.removeRole(UserID(50), role.id)) == 50013)
        #expect(world.refusal(.deleteRole(role.id)) == 50013)
        world.checkInvariants()
        let gone = try world.perform(.kick(UserID(50)))
        #expect(world.state.roles[role.id] == nil)
        #expect(gone.kinds.prefix(3) == [.guildDelete, .guildMemberRemove, .guildRoleDelete])
        world.checkInvariants()
    }
}
