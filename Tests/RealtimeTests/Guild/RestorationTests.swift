import FluxCore
import FluxFuzzing
import Testing

@testable import FluxCommands
@testable import FluxRealtime
@testable import FluxStore

@Suite struct RestorationTests {
    private static let reading: [Permissions] = [.viewChannel, .readMessageHistory, .manageThreads]
    private static let roleIDs = [GuildWorld.low, GuildWorld.mod, GuildWorld.high]

    private static func some(_ random: inout SeededGenerator) -> Permissions {
        Permissions(reading.filter { _ in Int.random(in: 0..<3, using: &random) == 0 })
    }

    private static func shufflePermissions(_ world: inout GuildWorld, _ random: inout SeededGenerator) {
        for var role in world.state.orderedRoles where Bool.random(using: &random) {
            role.permissions = some(&random)
            _ = world.state.apply([.roleUpdated(role)], at: world.now)
        }
    }

    private func deleted(_ overwrites: [Overwrite], in world: GuildWorld) -> DeletedChannel {
        var deleted = DeletedChannel(
            channel: Channel(id: ChannelID(2500), kind: .text, guildID: GuildWorld.guildID, name: "old"),
            access: FormerAccess(overwrites: overwrites, roles: world.state.roles.mapValues(\.permissions)),
            details: DeletedChannel.Details(settings: [], invites: 0, events: 0))
        deleted.hasPrivateThreads = true
        return deleted
    }

    private func request(_ world: GuildWorld) -> GuildRequest {
        GuildRequest(
            GuildCommand(caller: Caller(userID: GuildWorld.owner, isBot: false), operation: .deletedItem(.restore)),
            GuildPlanning(now: world.now, mint: { Snowflake(1) }))
    }

    @Test func noSetOfRolesReadsMoreThanBefore() throws {
        var random = SeededGenerator(seed: 106)
        var closed = 0
        for _ in 0..<1_000 {
            var world = GuildWorld()
            Self.shufflePermissions(&world, &random)
            let overwrites = ([GuildWorld.guildID] + Self.roleIDs).filter { _ in Bool.random(using: &random) }.map {
                Overwrite(id: $0, kind: .role, allow: Self.some(&random), deny: Self.some(&random))
            }
            let (former, channel) = (world.state, deleted(overwrites, in: world))
            #expect(former.restoredAccess(of: channel).overwrites == overwrites)

            Self.shufflePermissions(&world, &random)
            for id in Self.roleIDs where Int.random(in: 0..<4, using: &random) == 0 {
                _ = try world.perform(.deleteRole(id))
            }
            let access = world.state.restoredAccess(of: channel)
            if !access.remarks.isEmpty { closed += 1 }
            for mask in 0..<8 {
                let held = Self.roleIDs.indices.filter { mask >> $0 & 1 == 1 }.map { Self.roleIDs[$0] }
                let before = former.permissions(of: AccessKey(roles: held), under: overwrites)
                let after = world.state.permissions(of: AccessKey(roles: held), under: access.overwrites)
                #expect(after.intersection(Permissions(Self.reading)).isSubset(of: before), "\(overwrites) \(held)")
            }
        }
        #expect(closed > 300)
    }

    @Test func fullLimitsAreNamed() throws {
        var world = GuildWorld()
        while world.refusal(.createRole) == nil {}
        let role = DeletedRole(role: Role(id: RoleID(3500), guildID: GuildWorld.guildID, name: "old"))
        #expect(throws: APIError.tooManyRoles) { try world.state.restoration(of: role, deletedAt: world.now) }

        var channel = deleted([], in: world)
        channel.threads = (0...GuildLimits.activeThreads).map { number in
            var thread = Channel(
                id: ChannelID(UInt64(9000 + number)), kind: .publicThread, parentID: channel.channel.id)
            thread.thread = ThreadDetails(createdAt: world.now)
            return thread
        }
        #expect(throws: APIError.tooMany("active threads", GuildLimits.activeThreads, code: 160006)) {
            try world.state.restoration(of: channel, deletedAt: world.now, request(world))
        }
        channel.threads.removeLast()
        _ = try world.state.restoration(of: channel, deletedAt: world.now, request(world))

        while world.refusal(.createChannel, ["name": "more"]) == nil {}
        #expect(throws: APIError.tooManyChannels) {
            try world.state.restoration(of: channel, deletedAt: world.now, request(world))
        }
    }

    @Test func aHeadThatMovedAfterItWasReadIsKept() throws {
        var world = GuildWorld()
        let channel = deleted([], in: world)
        let changes = try world.state.restoration(of: channel, deletedAt: world.now, request(world)).changes
        world.state.advance(channel.channel.id, lastMessageID: MessageID(77), lastSequence: 9, epoch: 3)
        _ = world.state.apply(changes, at: world.now)
        #expect(world.state.heads == [ChannelHead(channelID: channel.channel.id, sequence: 9, epoch: 3)])
        world.checkInvariants()
    }
}
