import FluxCluster
import FluxCore
import FluxStore
import NIOConcurrencyHelpers
import Testing

@testable import FluxCommands
@testable import FluxRealtime

@Suite(.timeLimit(.minutes(5))) struct PageCopiesTests {
    private func key(_ channel: ChannelID) -> PageCopies.Key {
        .init(channel: channel, form: .init(limit: 50, takesGzip: false))
    }

    private func copy(_ version: UInt64, bytes: Int = 10) -> PageCopies.Copy {
        .init(version: version, reply: CommandReply(status: 200, body: .init(repeating: 0, count: bytes)))
    }

    @Test func onlyAConfirmedCopyOutlivesItsTime() {
        var copies = PageCopies()
        let (confirmed, left) = (key(ChannelID(1)), key(ChannelID(2)))
        for key in [confirmed, left] { copies.keep(copy(1), for: key, at: 0) }
        for now in stride(from: 0, through: PageCopies.lifetimeMilliseconds, by: 1_000) {
            #expect(copies[left] != nil)
            copies.keep(copy(1), for: confirmed, at: now)
            copies.expire(at: now)
        }
        #expect(copies[confirmed] != nil && copies[left] == nil)
    }

    @Test func theOldestGoAtTheLimit() {
        var copies = PageCopies()
        let (keys, page) = ((1...100).map { key(ChannelID($0)) }, copy(1, bytes: 1 << 20))
        for key in keys { copies.keep(page, for: key, at: 0) }
        #expect(keys.count { copies[$0] != nil } << 20 <= PageCopies.bytes)
        #expect(keys.suffix(7).allSatisfy { copies[$0] != nil })
    }

    @Test func theOwnerDecidesEachReadOfACopy() async throws {
        try await TestCluster.run(nodes: 2) { cluster in
            let (person, member) = (
                try await cluster.nodes[0].person("person"), try await cluster.nodes[0].person("member")
            )
            let guild = try await cluster.nodes[0].guild(of: person)
            let edge = cluster.nodes[1 - (try cluster.owner(of: Slot(of: guild.id)))]
            try await edge.join(member, guild, by: person)
            func command(_ caller: Caller) -> ChannelCommand {
                ChannelCommand(caller: caller, operation: .history(.newest, limit: 50))
            }
            func read(as caller: Caller) async throws -> [JSON] {
                let reply = try await withCheckedThrowingContinuation { continuation in
                    edge.realtime.perform(command(caller), on: guild.channel) { continuation.resume(with: $0) }
                }
                return try #require(try JSON.parse(reply.body).arrayValue)
            }
            func held() -> UInt64? {
                edge.realtime.services.pageCopies.withLockedValue { $0[key(guild.channel)]?.version }
            }

            let id = try #require(try await edge.say("one", in: guild.channel, as: person)["id"]?.snowflakeValue)
            let first = try await read(as: person)
            let version = try #require(held())
            let address = try await edge.realtime.services.channels.locate(guild.channel).address(of: guild.channel)
            let answer = try await edge.system.invoke(
                ChannelCalls.page, on: address, PageRequest(command(member), held: version))
            #expect(answer == PageReply(version: version, nil))
            #expect(try await read(as: member) == first)

            // A reader's own reaction is in no copy.
            _ = try await edge.act(
                .addReaction(id, try #require(Emoji(pathSegment: "👍"))), in: guild.channel, as: member)
            for caller in [person, member, person, member] {
                let isOwn = try await read(as: caller).first?.elements("reactions").first?["me"]?.boolValue
                #expect(isOwn == (caller.userID == member.userID))
            }
            _ = try await edge.act(.delete(id), in: guild.channel, as: person)
            #expect(try await read(as: member).allSatisfy { $0["id"]?.snowflakeValue != id })
            _ = try await edge.act(.kick(member.userID), in: guild.id, as: person)
            #expect(held() != nil)
            await #expect(throws: APIError.missingAccess) { try await read(as: member) }
        }
    }
}
