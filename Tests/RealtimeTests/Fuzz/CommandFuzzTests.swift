import FluxCluster
import FluxCore
import FluxFuzzing
import FluxStore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// Bodies of commands and of gateway payloads, as clients send them and as nodes pass them on.
@Suite struct CommandFuzzTests {
    /// Every change of a guild that takes a body, with one that is sensible.
    private static let guildCommands: [(GuildOperation, JSON)] = [
        (
            .update,
            [
                "name": "g", "description": "d", "icon": nil, "system_channel_id": "2000", "afk_timeout": 300,
                "owner_id": "3",
            ]
        ),
        (
            .createChannel,
            [
                "name": "c", "type": 0, "topic": "t", "parent_id": "2002", "position": 1, "nsfw": false,
                "rate_limit_per_user": 5, "bitrate": 64000, "user_limit": 0,
                "permission_overwrites": [["id": "1000", "type": 0, "allow": "1024", "deny": 0]],
            ]
        ),
        (
            .reorderChannels,
            [
                ["id": "2000", "position": 2, "parent_id": "2002", "lock_permissions": true],
                ["id": 2001, "position": 0],
            ]
        ),
        (
            .updateChannel(GuildWorld.general),
            ["name": "x", "topic": nil, "permission_overwrites": [], "rate_limit_per_user": 0]
        ),
        (.setOverwrite(GuildWorld.hidden, target: GuildWorld.low), ["type": 0, "allow": "1024", "deny": 2048]),
        (
            .updateMember(GuildWorld.plain),
            ["nick": "n", "roles": ["3001"], "communication_disabled_until": "2027-01-31T12:00:00+00:00", "mute": nil]
        ),
        (.addMember(GuildWorld.stranger), ["nick": "n", "roles": ["3001"], "mute": true, "deaf": nil, "flags": 4]),
        (.updateOwnMember, ["nick": "me", "avatar": nil]),
        (.ban(GuildWorld.plain), ["delete_message_seconds": 60, "delete_message_days": 1]),
        (
            .createRole,
            [
                "name": "r", "permissions": 8, "color": 255, "hoist": true, "mentionable": false,
                "colors": ["primary_color": 1, "secondary_color": nil, "tertiary_color": nil],
            ]
        ),
        (.updateRole(GuildWorld.low), ["name": "r", "permissions": "9223372036854775807", "unicode_emoji": "👍"]),
        (.integration(.createWebhook(GuildWorld.general, token: "t", origin: "o")), ["name": "hook", "avatar": nil]),
        (
            .integration(.setCommandPermissions(GuildWorld.bot, GuildWorld.bot)),
            ["permissions": [["id": "3001", "type": 1, "permission": true]]]
        ),
        (.createEmoji(EmojiID(77), isAnimated: false), ["name": "cat", "roles": ["3001"]]),
        (.bulkBan, ["user_ids": ["3", "4", "9"], "delete_message_seconds": 60]),
        (.setPublished(Snowflake(2001), true), ["include_past": true, "invite_code": "abc"]),
        (.setRetention(Snowflake(2001)), ["message_seconds": 600, "file_seconds": 60, "keep_pinned": false]),
        (.undo(.start), ["user_id": "2", "since": "2026-01-01T00:00:00Z", "until": "9"]),
        (.permissions(.viewAsRoles), ["role_ids": ["3001"]]),
        (
            .permissions(.preview),
            ["channel": ["id": "2001", "permission_overwrites": [["id": "3001", "deny": "1024"]]]]
        ),
        (.prune, ["days": 7, "include_roles": ["3001"], "inactive": ["3"]]),
        (.setIncidentActions, ["invites_disabled_until": "2026-05-29T00:00:00Z", "dms_disabled_until": nil]),
        (.sticker(.create(Snowflake(78), .png)), ["name": "cat", "tags": "🐈", "description": "A cat"]),
        (.sound(.create, Snowflake(79)), ["name": "horn", "volume": 1, "emoji_name": "🎺", "emoji_id": nil]),
        (
            .scheduledEvent(.create),
            [
                "name": "Picnic", "entity_type": 3, "entity_metadata": ["location": "The park"],
                "scheduled_start_time": "2027-05-29T10:00:00Z", "scheduled_end_time": "2027-05-29T12:00:00Z",
                "recurrence_rule": ["frequency": 1, "by_n_weekday": [["n": 2, "day": 5]]],
            ]
        ),
        (
            .newMembers(.updateScreening),
            [
                "enabled": true, "description": "d",
                "form_fields": [
                    ["field_type": "TERMS", "values": ["r"]],
                    ["field_type": "MULTIPLE_CHOICE", "label": "l", "choices": ["a"], "required": false],
                ],
            ]
        ),
        (
            .newMembers(.updateOnboarding),
            [
                "enabled": true, "mode": 1, "default_channel_ids": ["2000"],
                "prompts": [
                    ["id": 0, "title": "t", "options": [["title": "o", "role_ids": ["3001"], "emoji_name": "👍"]]]
                ],
            ]
        ),
        (.newMembers(.answerOnboarding), ["onboarding_responses": []]),
        (
            .newMembers(.updateWelcomeScreen),
            ["enabled": true, "welcome_channels": [["channel_id": "2000", "description": "d", "emoji_id": nil]]]
        ),
        (
            .imports(.add),
            [
                "roles": [["id": "3100", "name": "r", "position": 1, "permissions": "8"]],
                "channels": [["id": "2100", "type": 0, "name": "c", "parent_id": "2002"]],
                "emojis": [["id": "4100", "name": "e"]], "bans": [["user_id": "9"]],
                "members": [["user_id": "3", "roles": ["3100"]]],
            ]
        ),
        (.imports(.grantProven), ["author_id": "77", "roles": ["3001", "3002"], "nick": "n", "is_member": true]),
        (.reorderRoles, [["id": "3001", "position": 2], ["id": "3002", "position": 1]]),
        (
            .createInvite(GuildWorld.general, code: "abc"),
            ["max_age": 86400, "max_uses": 5, "temporary": false, "unique": true]
        ),
    ]

    @Test func bodiesOfGuildCommandsAreRefusedOrKeepTheGuildWhole() {
        var generator = FuzzGenerator(seed: 81)
        var world = GuildWorld()
        var accepted = 0
        for round in 0..<FuzzBudget.inputs {
            // A guild that has been changed a while is given up for a new one, so that limits do not end the fun.
            if round.isMultiple(of: 500) {
                world.checkInvariants()
                world = GuildWorld()
            }
            let (operation, sensible) = generator.pick(Self.guildCommands)
            let body = generator.oneIn(20) ? generator.json() : generator.mutate(sensible)
            let person = generator.oneIn(4) ? GuildWorld.moderator : GuildWorld.owner
            let caller = operation == .addMember(GuildWorld.stranger) ? GuildWorld.bot : person
            do throws(APIError) {
                let outcome = try world.perform(operation, by: caller, body)
                accepted += 1
                for event in outcome.events where !event.body.isEmpty {
                    if (try? JSON.parse(event.body)) == nil { Issue.record("\(event.kind) is no JSON for \(body)") }
                }
                if world.state.isDeleted { world = GuildWorld() }
            } catch {
                #expect((400..<500).contains(error.status), "\(operation) \(body)")
            }
        }
        #expect(accepted > FuzzBudget.inputs / 10)
    }

    private static let userCommands: [(UserOperation, JSON)] = [
        (.setRelationship(UserID(2)), ["type": 1]),
        (.updateRelationship(UserID(2)), ["nickname": "n"]),
        (.acknowledge(ChannelID(5), MessageID(6)), ["token": nil, "mention_count": 0, "manual": true]),
        (.acknowledgeMany, ["read_states": [["channel_id": "5", "message_id": "6", "read_state_type": 0]]]),
        (
            .updateSettings,
            [
                "theme": "dark", "status": "dnd", "read_receipts": false, "friend_source_flags": ["all": true],
                "custom_status": ["text": "t", "emoji_name": "👍", "expires_at": "2027-01-31T12:00:00+00:00"],
            ]
        ),
        (.updateGuildSettings(GuildID(7)), ["muted": true, "message_notifications": 1, "channel_overrides": []]),
        (.setNote(UserID(2)), ["note": "n"]),
        (
            .setEntry(table: 12, ChannelID(3)),
            ["content": "c", "title": "t", "previous": ["content": "", "title": ""]]
        ),
        (.saveMessage(ChannelID(3), MessageID(4)), [:]),
        (.dismissMention(MessageID(4)), [:]),
        (.reminder(.set(ChannelID(3), MessageID(4))), ["due_at": .null]),
        (.expectDirectMessage(proposed: ChannelID(3), from: UserID(2)), [:]),
        (.acceptMessageRequest(ChannelID(3)), ["consent_status": 2]),
    ]

    @Test func bodiesOfUserCommandsAreRefusedOrPlanned() {
        var generator = FuzzGenerator(seed: 82)
        var state = UserState(LoadedUser(user: User(id: UserID(1), username: "one")))
        var accepted = 0
        var counter: UInt64 = 1 << 40
        for _ in 0..<FuzzBudget.inputs {
            let (operation, sensible) = generator.pick(Self.userCommands)
            let body = generator.oneIn(20) ? generator.json() : generator.mutate(sensible)
            let command = UserCommand(caller: Caller(userID: UserID(1), isBot: false), operation: operation, body: body)
            let planning = UserPlanning(
                now: Timestamp(milliseconds: 1_780_000_000_000),
                users: [UserID(2): User(id: UserID(2), username: "two")]
            ) { () throws(APIError) in
                counter += 1
                return Snowflake(counter)
            }
            do throws(APIError) {
                _ = try state.plan(command, planning)
                accepted += 1
            } catch {
                #expect((400..<500).contains(error.status), "\(operation) \(body)")
            }
            // A person's stored settings can be read, whoever wrote them.
            let stored = generator.mutate(sensible.encoded(), alphabet: Array("{}[]\",:\\u0123tfn\u{0}".utf8))
            let settings = UserSettings(stored: stored)
            _ = (settings.readReceipts, settings.takesFriendRequests(from: .all), settings.chosenStatus)
            _ = (settings.shown(locale: "de"), settings.admits(membersOf: [GuildID(7)]), settings.joining([GuildID(7)]))
            _ = settings.customStatus(at: planning.now)
            if generator.oneIn(1000) {
                state = UserState(
                    LoadedUser(
                        user: User(id: UserID(1), username: "one"), settings: stored,
                        entries: [.guildSettings: [GuildID(7): stored]]))
            }
        }
        #expect(accepted > FuzzBudget.inputs / 20)
    }

    @Test func bodiesOfGatewayPayloads() {
        var generator = FuzzGenerator(seed: 83)
        let presence: JSON = [
            "since": nil, "status": "online", "afk": false, "game": nil,
            "activities": [
                ["name": "a", "type": 4, "state": "s", "emoji": ["name": "👍", "id": nil], "created_at": 1, "url": "u"]
            ],
        ]
        let members: JSON = [
            "guild_id": "1000", "query": "a", "limit": 10, "user_ids": ["1", 2], "presences": true, "nonce": "n",
        ]
        var world = GuildWorld()
        var accepted = 0
        for _ in 0..<FuzzBudget.inputs {
            let now = Timestamp(milliseconds: 1_780_000_000_000)
            let body = generator.mutate(generator.oneIn(2) ? presence : members)
            if let read = SessionPresence(json: body, now: now) {
                accepted += 1
                #expect(read.status != .offline)
                #expect(try! SessionPresence(decoding: read.encoded()) == read)
            }
            if let request = MemberRequest(json: body) {
                #expect(request.userIDs.count <= MemberRequest.maximumUserIDs && request.limit >= 0)
                #expect((request.nonce ?? "").utf8.count <= MemberRequest.maximumNonceLength)
                if generator.oneIn(20) {
                    let chunk = world.state.chunk(MemberChunkRequest(asker: UserID(1), request: request))
                    #expect((try? JSON.parse(chunk.body)) != nil)
                }
            }
        }
        #expect(accepted > FuzzBudget.inputs / 10)
    }

    // MARK: Between nodes

    /// Whether the bytes can be read. A value from damaged bytes must have an encoding of its own, which means the same.
    private func reread(_ type: any WireCodable.Type, _ bytes: [UInt8]) -> Bool {
        func differs<Value: Equatable>(_ value: Value, _ other: Any?) -> Bool {
            value == value && value != other as? Value
        }
        guard let value = try? type.init(decoding: bytes) else { return false }
        let written = value.encoded()
        let again = try? type.init(decoding: written)
        // Without `==`, only the lengths are compared, because sets have no order.
        guard let comparable = value as? any Equatable else {
            return again?.encoded().count == written.count
        }
        if differs(comparable, again) { Issue.record("\(value) became \(String(describing: again))") }
        return true
    }

    @Test func commandsAndCallsBetweenNodes() {
        var generator = FuzzGenerator(seed: 84)
        let caller = Caller(userID: UserID(7), isBot: true)
        var values = WireSample.all.map(\.value)
        for (operation, body) in Self.guildCommands {
            values.append(
                GuildCommand(caller: caller, reason: "r", idempotencyKey: 5, operation: operation, body: body))
        }
        for (operation, body) in Self.userCommands {
            values.append(UserCommand(caller: caller, operation: operation, body: body))
        }
        let samples = values.map { (type: type(of: $0), bytes: $0.encoded()) }
        for sample in samples { #expect(reread(sample.type, sample.bytes), "\(sample.type)") }

        var refused = 0
        for _ in 0..<FuzzBudget.inputs {
            let sample = generator.pick(samples)
            let bytes =
                generator.oneIn(10)
                ? generator.bytes(upTo: 80) : generator.mutate(sample.bytes, alphabet: [0, 1, 0x7F, 0x80, 0xFF])
            if !reread(sample.type, bytes) { refused += 1 }
        }
        #expect(refused > FuzzBudget.inputs / 20)
    }
}
