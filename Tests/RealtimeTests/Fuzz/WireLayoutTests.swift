import FluxCluster
import FluxCore
import Testing

@testable import FluxRealtime

/// The last release's bytes of the `WireStruct`s whose samples in `wire.txt` are missing, or would hide two swapped properties (I10).
@Suite struct WireLayoutTests {
    private let node = NodeID(rawValue: 1)!

    private func record(_ fields: [UInt8]...) -> [UInt8] { [UInt8(fields.joined().count), 0, 0, 0] + fields.joined() }

    private func expect<Value: WireCodable>(_ value: Value, is bytes: [UInt8]) throws {
        #expect(value.encoded() == bytes, "\(value)")
        #expect(try Value(decoding: bytes).encoded() == bytes)
    }

    @Test func calls() throws {
        try expect(GuildWatch(userID: UserID(7), node: node), is: [7, 1])
        try expect(VoiceSocketID(node: node, loop: 200, number: 3), is: [1, 200, 3])
        let state = VoiceState(userID: UserID(7), session: SessionKey(rawValue: 8), channelID: ChannelID(4))
        try expect(
            VoiceStateRequest(state: state, guildID: GuildID(9), reconnects: true), is: state.encoded() + [1, 9, 1, 0])
    }

    @Test func aMovingSession() throws {
        let settings: JSON = [
            "guild_id": "9", "message_notifications": 0,
            "channel_overrides": [
                ["channel_id": "3", "message_notifications": 1], ["channel_id": "4", "muted": true],
            ],
        ]
        let guild = WatchState.Guild(
            roles: [RoleID(5)], isLarge: true, joinedAt: MessageID(6), countedUpTo: MessageID(7),
            recounts: [ChannelHead(channelID: ChannelID(3), sequence: 4, epoch: 5)],
            retracted: [ChannelID(4): MessageID(8)])
        let watch = WatchState(
            channels: [ChannelID(3)], rules: [GuildID(9): try #require(NotificationRule(settings))],
            marks: [ChannelID(4): MessageID(11)], guilds: [GuildID(10): guild])
        let watchBytes = record(
            [1, 3], [1, 9, 1], [1, 9, 1, 3, 1, 4], [1, 4, 1, 11], [1, 10, 1],
            record([1, 5], [1, 6, 7], [1, 3, 8, 10], [1, 4, 1, 8]))
        let state = SessionState(
            moves: 2, lastSequence: 3, dispatchCount: 4, countsAsOffline: true, unavailableGuilds: [GuildID(10)],
            presence: SessionPresence(), places: [], acknowledgements: PendingAcknowledgements(), unroutedSends: [],
            memberRequests: [], lazyMembers: LazyMembers(guilds: [GuildID(6), GuildID(5)], shown: GuildID(7)),
            watch: watch)
        try expect(
            state,
            is: record(
                [2, 3, 4, 1, 1, 10], SessionPresence().encoded(), [0, 0, 0, 0, 0], [2, 5, 6, 1, 7], [1], watchBytes))
    }

    @Test func noSessionWatchesTooManyChannels() {
        let channels = Array(repeating: ChannelID(3), count: WatchList.limit + 1)
        #expect(throws: WireError.malformed("no session watches so many channels")) {
            try WatchState(decoding: WatchState(channels: channels, rules: [:], marks: [:], guilds: [:]).encoded())
        }
    }
}
