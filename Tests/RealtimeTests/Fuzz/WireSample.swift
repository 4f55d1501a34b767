import FluxCluster
import FluxCore
import FluxStore

@testable import FluxCommands
@testable import FluxRealtime

/// A value that nodes exchange, to record and to fuzz. Its sets have one element, because they have no order.
struct WireSample {
    let value: any WireCodable

    init(_ value: any WireCodable) { self.value = value }

    static let all = operations + calls + notices

    /// Its type and its cases, such as `GuildOperation.thread.start`.
    var name: String { "\(type(of: value))" + Self.cases(of: value) }

    private static func cases(of value: Any) -> String {
        let mirror = Mirror(reflecting: value)
        switch (mirror.displayStyle, mirror.children.first) {
        case (.enum, nil): return ".\(value)"
        case (.enum, let payload?): return ".\(payload.label ?? "")" + cases(of: payload.value)
        case (.tuple, let first?), (.struct, let first?): return cases(of: first.value)
        default: return ""
        }
    }

    /// The arguments and replies of calls.
    private static var calls: [WireSample] {
        var samples: [WireSample] = []
        func add(_ value: some WireCodable) { samples.append(WireSample(value)) }
        let caller = Caller(userID: UserID(7), isBot: true)
        let presence = SessionPresence(
            json: ["status": "dnd", "activities": [["name": "a", "type": 0, "created_at": 1]]],
            now: Timestamp(milliseconds: 1_780_000_000_000))
        let key = SessionKey(nodeID: 3, random: 99)
        add(SendRequest(caller: caller, body: ["content": "c", "nonce": "n"]))
        add(Sent(id: MessageID(1), sequence: 2, epoch: 3))
        add(CommandReply(status: 200, body: Array("{}".utf8)))
        add(PageRequest(ChannelCommand(caller: caller, operation: .history(.newest, limit: 50)), held: 5))
        add(PageReply(version: 5, CommandReply(status: 200, body: Array("[]".utf8))))
        add(
            DirectEvent(
                channelID: ChannelID(4), kind: .messageCreate, body: [1, 2], opening: [3],
                head: DirectHead(lastMessageID: MessageID(8), lastSequence: 4, epoch: 1), isLogged: true,
                messageID: MessageID(8)))
        add(
            DirectLogRequest(
                recipientID: UserID(7), head: ChannelHead(channelID: ChannelID(4), sequence: 3, epoch: 1)))
        add(
            DirectCorrection(
                channelID: ChannelID(4), standsUpTo: 2,
                missed: [
                    DirectEvent(
                        channelID: ChannelID(4), kind: .messageDelete, body: [1], head: DirectHead(), isLogged: true)
                ], head: DirectHead(lastSequence: 4, epoch: 1), epoch: 2, isComplete: true, isTruncated: false))
        if let range = MemberListRange(guildID: GuildID(9), channelID: ChannelID(4), first: 100, last: 199) {
            add(MemberListRequest(range: range, knownDigest: -5))
        }
        add(
            MemberListPage(
                memberCount: 3, groups: [1], digest: 7, rows: [.init(userID: UserID(8), member: [2], presence: [])]))
        let members = MemberRequest(
            guildID: GuildID(9), query: "q", limit: 5, userIDs: [], wantsPresences: true, nonce: "n")
        add(
            MemberChunkRequest(
                asker: UserID(7), request: members, part: .init(index: 1, count: 3, userIDs: [UserID(8)])))
        add(MemberChunk(body: [1, 2], rest: [UserID(8), UserID(9)]))
        if let presence {
            add(SessionAttachment(session: key, isBot: false, loginID: nil, presence: presence))
            add(SessionUpdate(session: key, home: nil, news: .presence(presence)))
            add(RollCallEntry(userID: UserID(7), session: key, node: NodeID(rawValue: 3)!))
            add(GuildPresenceRequest(guildID: GuildID(9), others: [UserID(8)]))
        }
        let node = NodeID(rawValue: 1)!
        let address = ActorAddress(kind: .session, key: Snowflake(key.rawValue))
        add(SessionUpdate(session: key, news: .absent, reference: .init(address: address, loginID: LoginID(8))))
        add(SessionAttachment(session: key, isBot: true, presence: SessionPresence(), address: address))
        add(SessionUpdate(session: key, home: SessionHome(node: node, moves: 3), news: .ended))
        add(SessionRequest(session: key))
        let voice = VoiceState(
            userID: UserID(7), session: key, channelID: ChannelID(4), requestedToSpeakAt: Timestamp(milliseconds: 5))
        add(VoiceRequest.wish(VoiceStateRequest(state: voice, guildID: GuildID(9))))
        add(VoiceRequest.yield(UserID(7), before: voice.wishedAt))
        add(VoiceClaim(host: .guild(GuildID(9)), session: key, wishedAt: voice.wishedAt))
        add(CallUpdate(channelID: ChannelID(4), states: [voice], ringing: [UserID(8)], opening: [1]))
        add(MediaSignal.message(op: 2, ["ssrc": 1]))
        add(MediaSignal.close(code: 4014, reason: "r"))
        for content in [VoiceFrame.Content.identify(token: "t", resuming: true), .message(op: 1, [:]), .leaving] {
            add(
                VoiceFrame(
                    socket: VoiceSocketID(node: node, loop: 1, number: 2), hostID: GuildID(9), userID: UserID(7),
                    content: content))
        }
        add(SessionLocation(node: node))
        add(GuildWatch(userID: UserID(1), node: node))
        let head = ChannelHead(channelID: ChannelID(3), sequence: 4, epoch: 5)
        let view = RelayView(heads: [head], version: 6)
        add(
            RelayRegistration(
                node: node, number: 1, position: StreamPosition(epoch: 1, number: 2), view: view,
                listeners: [UserID(1)]))
        let change = AccessChange(
            userID: UserID(1), visibility: ChannelVisibility([ChannelID(3)]), revealed: [], hidden: [])
        let events = [
            StreamEvent(
                position: StreamPosition(epoch: 1, number: 2), kind: .messageCreate, body: [1, 2],
                audience: .viewers(of: ChannelID(3)), intents: .guildMessages, subject: UserID(1),
                mark: .log(head, .messageCreate, messageID: MessageID(7))),
            StreamEvent(kind: .channelUpdate, body: [], audience: .nobody, control: .access([change])),
        ]
        for event in events { add(WireStreamEvent(event)) }
        add(WireStreamEvent(StreamEvent(kind: .guildMemberUpdate, body: [1], subject: UserID(1), isSummarized: true)))
        add(
            RelayWelcome(
                owner: node,
                continuation: .succeeds(
                    StreamPosition(epoch: 2, number: 1), view,
                    [ChannelCorrection(channelID: ChannelID(3), standsUpTo: 1, missed: events)])))
        add(StreamHead(key: .guild(GuildID(1)), position: StreamPosition(epoch: 1, number: 2)))
        add(RelayClaim(key: .user(UserID(1)), registration: 7, position: StreamPosition(epoch: 3, number: 9)))
        for message in Self.moves(of: key, events) { add(message) }
        let (position, user, channel) = (StreamPosition(epoch: 1, number: 2), UserID(7), ChannelID(3))
        let online = MemberPresence(
            Presence(userID: user, status: .online, activities: [], clientStatus: ["web": "online"]))
        add(online)
        add(GuildPresenceResponse(own: online, others: [online]))
        add(head)
        add(members)
        add(Nothing())
        add(Snowflake(9))
        add(VoiceRequest.wake)
        add(VoiceStateRequest(state: voice, guildID: GuildID(9)))
        for standing: SessionStanding in [.present, .absent, .unknown] { add(standing) }
        for bucket in UserBucket.allCases {
            add(
                BudgetLoanRequest(
                    bucket: bucket, place: 2, rule: .init(tokens: 3, seconds: 4), wanted: 5, borrower: node))
        }
        add(BudgetLoan(granted: 1, remaining: 2, closesAfter: 3))
        for bucket in ChannelBucket.allCases { add(BudgetRequest(bucket: bucket, userID: user)) }
        add(BudgetReply(.init(isAllowed: true, limit: 2, remaining: 3, resetAfterMilliseconds: 5)))
        add(PresenceRequest(asker: user))
        add(SentMark(channelID: channel, messageID: MessageID(4), isStored: false))
        add(
            ReceiptUpdate(
                Receipt(
                    channelID: channel, userID: user, messageID: MessageID(4), seq: 5,
                    readAt: Timestamp(milliseconds: 6))))
        add(GuildOpeningRequest(userID: user, node: node, largeThreshold: 50, wantsPresences: true))
        add(
            GuildOpening(
                position: position, visibility: ChannelVisibility([channel]), body: [1],
                mentions: GuildMentions(since: MessageID(4), channels: [channel], recent: [head]), roles: [RoleID(5)],
                readThreads: [ChannelID(6)]))
        add(GuildOpeningRequests([.init(userID: user, node: node, largeThreshold: 50, wantsPresences: true)]))
        let shared = GuildOpening(position: position, visibility: ChannelVisibility([channel]), body: [])
        let pinned = GuildHeads.Head(
            id: channel, viewedWith: channel, log: DirectHead(lastSequence: 2),
            lastPinAt: Timestamp(milliseconds: 1_780_000_000_000), hasDeletedTail: true)
        add(
            GuildOpeningBatch(
                bytes: [1, 2, 3], entries: [nil, .init(opening: shared, ranges: [0..<1, 2..<3])],
                heads: GuildHeads(version: .init(epoch: 1, number: 2), channels: [pinned])))
        add(
            UserOpening(
                position: position, ownUser: [1], guildIDs: [GuildID(9)], sections: [.init(name: "n", json: [2])],
                readStates: [ReadStateSpan(channelID: channel, guildID: GuildID(9), length: 4)]))
        add(Mentioned(author: user, users: [UserID(8)], roles: [RoleID(5)], everyone: true))
        var handover = HandoverState()
        handover.guilds = [GuildHandoverState(guildID: GuildID(9), presences: [online], watchers: [user])]
        handover.users = [
            UserHandoverState(
                userID: user, position: position, version: 4,
                sessions: [.init(session: key, presence: SessionPresence(), isAbsent: true)],
                conversations: [channel: DirectHead(lastSequence: 4, epoch: 1)])
        ]
        add(handover)
        handover.users[0].friends = [MemberPresence(.offline(user))]
        handover.users[0].guildIDs = [GuildID(9)]
        add(handover.users[0])
        add(StreamMark.headAndVersion(head, version: 4))
        return samples
    }

    /// Returns one message of each kind that nodes exchange about a moving session.
    private static func moves(of key: SessionKey, _ events: [StreamEvent]) -> [SessionMoveMessage] {
        let position = StreamPosition(epoch: 4, number: 1 << 40)
        let streams: [StreamKey] = [.user(UserID(7)), .guild(GuildID(9))]
        var acknowledgements = PendingAcknowledgements()
        let first = acknowledgements.begin(ChannelID(3)) ?? 0
        _ = acknowledgements.begin(ChannelID(3))
        _ = acknowledgements.finish(first + 1, of: ChannelID(3), with: [7])
        let state = SessionState(
            moves: 2, lastSequence: 500, dispatchCount: 2, countsAsOffline: true, unavailableGuilds: [GuildID(10)],
            presence: SessionPresence(),
            places: [
                .init(key: streams[0], position: position, visibility: nil),
                .init(
                    key: streams[1], position: position, visibility: ChannelVisibility([ChannelID(3)])),
                .init(key: .guild(GuildID(10)), position: nil, visibility: nil),
            ],
            acknowledgements: acknowledgements,
            unroutedSends: [.init(channelID: ChannelID(5), ticket: 3, body: ["content": "c"])],
            memberRequests: [
                MemberRequest(
                    guildID: GuildID(9), query: "q", limit: 5, userIDs: [], wantsPresences: true, nonce: "n")
            ])
        let description = SessionDescription(
            identity: GatewayIdentity(userID: UserID(7), isBot: true, loginID: LoginID(8)),
            request: IdentifyRequest(
                intents: .all, largeThreshold: 50, shard: (index: 1, count: 4), presence: ["status": "idle"]),
            streams: streams)
        return [
            .ask(ticket: 1, key: key, userID: UserID(7), sequence: 9), .refused(ticket: 1, .unknown),
            .refused(ticket: 1, .movedTo(NodeID(rawValue: 3)!)), .refused(ticket: 1, .notNow),
            .refused(ticket: 1, .impossible), .described(ticket: 1, description),
            .take(ticket: 1, key: key, streams.map { StreamHead(key: $0, position: position) }),
            .state(ticket: 1, state), .dispatches(ticket: 1, events.map(MovedDispatch.init)),
            .offer(ticket: 1, key: key, userID: UserID(7), sequence: 9),
            .confirm(ticket: 1), .heard(ticket: 1),
            .settle(ticket: 1, key: key), .settled(ticket: 1, isYours: true),
            .answer(ticket: 1, key: key, ForwardedResponse(send: 4, channelID: ChannelID(5), body: [1, 2])),
        ]
    }
}
