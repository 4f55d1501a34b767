import FluxCore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// Previews and explanations agree with what the guild enforces, under random roles and overwrites.
@Suite struct PermissionPreviewTests {
    private static let roles = [GuildWorld.guildID, GuildWorld.low, GuildWorld.mod, GuildWorld.high]
    private static let channels = [GuildWorld.general, GuildWorld.hidden, GuildWorld.category]

    /// A command, and the body of its preview.
    private func change(_ random: inout GuildRandom, isLast: Bool) -> (GuildOperation, JSON, JSON) {
        func bits() -> JSON {
            let all: [Permissions] = [
                [], [], .viewChannel, .viewChannel, .sendMessages, .everyoneDefault, .administrator,
            ]
            return .string(all[random.below(all.count)].description)
        }
        if isLast { return (.deleteRole(GuildWorld.low), .null, ["deleted_role_id": JSON(GuildWorld.low)]) }
        switch random.below(4) {
        case 0:
            let id = Self.roles[random.below(4)]
            let body: JSON = ["id": JSON(id), "permissions": bits()]
            return (.updateRole(id), body, ["role": body])
        case 1:
            let id = Self.channels[random.below(2)]
            let body: JSON = [["id": JSON(id), "parent_id": JSON(GuildWorld.category), "lock_permissions": true]]
            return (.reorderChannels, body, ["moves": body])
        default:
            let targets = (Self.roles + [1, 3, 9, 20, 21, 89].map { UserID($0) }).filter { _ in random.below(2) == 0 }
            let list = targets.map { id -> JSON in ["id": JSON(id), "allow": bits(), "deny": bits()] }
            let id = Self.channels[random.below(3)]
            let body: JSON = ["id": JSON(id), "permission_overwrites": .array(list)]
            return (.updateChannel(id), body, ["channel": body])
        }
    }

    private func viewers(in world: inout GuildWorld) -> [Set<UserID>] {
        Self.channels.map { id in
            Set(world.state.memberIDs.filter { world.state.visibility(of: $0)?.contains(id) == true })
        }
    }

    @Test func aPreviewCountsWhatSavingDoes() throws {
        var effective = 0
        for seed in 1...20 as ClosedRange<UInt64> {
            var (world, random) = (GuildWorld(), GuildRandom(seed: seed))
            for number in 20..<90 as Range<UInt64> {
                let roles = Self.roles.dropFirst().filter { _ in random.below(2) == 0 }
                var member = Member(
                    userID: UserID(number), guildID: GuildWorld.guildID, roles: roles, joinedAt: world.now)
                member.pending = number == 21
                world.state.insert(member, User(id: member.userID, username: "user\(number)"))
            }
            for step in 1...15 {
                let (operation, body, question) = change(&random, isLast: step == 15)
                let plan = try world.perform(.permissions(.preview), question).plan
                #expect(plan.changes.isEmpty)
                let before = viewers(in: &world)
                _ = try world.perform(operation, body)
                let after = viewers(in: &world)
                let gained = zip(after, before).map { $0.subtracting($1) }
                let lost = zip(before, after).map { $0.subtracting($1) }
                let rows = (0..<3).filter { before[$0] != after[$0] }.map { index -> JSON in
                    [
                        "id": JSON(Self.channels[index]), "gained": JSON(gained[index].count),
                        "lost": JSON(lost[index].count), "lost_by_me": false,
                    ]
                }
                let expected: JSON = [
                    "gained": JSON(Set(gained.joined()).count), "lost": JSON(Set(lost.joined()).count),
                    "channels": .array(rows),
                ]
                let preview = try #require(plan.preview)
                #expect(try JSON.parse(preview.reply().body) == expected, "seed \(seed), step \(step)")
                effective += rows.isEmpty ? 0 : 1
                try checkExplanation(
                    of: UserID(20 + UInt64(random.below(3))), in: Self.channels[random.below(3)], &world)
            }
        }
        #expect(effective > 100)
    }

    private func checkExplanation(of userID: UserID, in id: ChannelID, _ world: inout GuildWorld) throws {
        let decisions = try world.perform(.permissions(.explain, id, member: userID)).json().elements("decisions")
        let allowed = decisions.filter { $0["allowed"] == true }.compactMap {
            $0["permission"].flatMap(Permissions.init(json:))
        }
        let enforced = world.state.permissions(of: userID, in: id, at: world.now)
        #expect(Permissions(allowed) == enforced)
    }
}
