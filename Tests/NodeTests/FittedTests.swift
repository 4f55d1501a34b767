import FluxFuzzing
import Testing

@testable import FluxAPI
@testable import FluxCore
@testable import FluxData

/// How an import changes values that our readers refuse.
struct FittedTests {
    private static let guild = GuildID(7)

    private func channel(_ json: JSON) throws -> Fitted<Channel> {
        try Fitted<Channel>(json, reading: { Channel(imported: &$0, guildID: Self.guild) })
    }

    private func long(_ count: Int) -> JSON { .string(String(repeating: "é", count: count)) }

    @Test func aValueIsCutMovedOrLeftOut() throws {
        let fitted = try channel([
            "id": "9", "type": 15, "name": long(101), "position": -3, "nsfw": 1, "default_sort_order": 9,
            "available_tags": [["id": "1", "name": " "], 5, ["id": "2", "name": "b"]],
        ])
        #expect(fitted.value.name.count == 100 && fitted.value.position == 0 && fitted.value.nsfw)
        #expect(fitted.value.forum?.tags.map(\.name) == ["unnamed", "b"])
        #expect(fitted.changes.count == 6 && fitted.changes.first?.sentence == "name is cut to 100 characters")
        #expect(throws: APIError.self) { try channel(["type": 0, "name": "no id"]) }
    }

    @Test func aRuleLosesOnlyWhatCannotBeRead() throws {
        let json: JSON = [
            "name": "r", "event_type": 1, "trigger_type": 1, "actions": [["type": 4], ["type": 1]],
            "trigger_metadata": [
                "keyword_filter": ["*", "cat", long(61)], "regex_patterns": [#"\p{Han}"#, "a", "(?x)b"],
            ],
        ]
        let fitted = try Fitted<ModerationRule>(
            json, reading: { ModerationRule(id: Snowflake(1), guildID: Self.guild, creatorID: UserID(2), &$0) })
        #expect(fitted.value.keywords == ["cat"] && fitted.value.patterns == ["a"])
        #expect(fitted.value.actions == [.block(explanation: nil)])
        #expect(fitted.changes.contains { $0.sentence.contains(#"\p{Han}"#) })
    }

    @Test func anEmbedAboveTheTotalKeepsItsParts() throws {
        let fields = JSON.array(Array(repeating: ["name": "n", "value": long(1_000)], count: 3))
        let embed: JSON = ["description": long(4_096), "url": "steam://run", "fields": fields]
        let kept = try Fitted<MessageEdit>(["embeds": [embed]], by: { try MessageEdit(json: $0) }).value.embeds
        #expect(kept?.arrayValue?.first?["fields"]?.arrayValue?.count == 3)
        #expect(kept?.arrayValue?.first?["description"] == long(2_048))
    }

    @Test func anyChannelIsRefusedOrReadsBackUnchanged() async throws {
        let sensible: JSON = [
            "id": "9", "type": 11, "name": "a", "topic": "t", "position": 1, "bitrate": 8_000, "applied_tags": ["1"],
            "thread_metadata": ["archived": true, "auto_archive_duration": 60],
        ]
        var (random, kept) = (FuzzGenerator(seed: 8), 0)
        for await _ in GivingWay(0..<FuzzBudget.inputs / 50) {
            guard let fitted = try? channel(random.mutate(sensible)) else { continue }
            #expect(try channel(fitted.json).changes.isEmpty)
            kept += 1
        }
        #expect(kept > FuzzBudget.inputs / 200)
    }

    @Test func noDenialIsLost() {
        func overwrite(_ id: Int, deny: JSON = "0") -> JSON {
            ["id": JSON(id), "type": 0, "allow": "1024", "deny": deny]
        }
        func kept(_ list: [JSON], without absent: Set<RoleID> = []) -> [Overwrite] {
            FittedOverwrites(.array(list), in: Self.guild, without: absent).kept
        }
        let closed = [Overwrite.closing(Self.guild)]
        let many = kept((10..<1_020).map { overwrite($0) } + [overwrite(9, deny: "2048")])
        #expect(many.count == 1_000 && many.contains { $0.id == Snowflake(9) })
        #expect(kept((10..<1_020).map { overwrite($0, deny: "2048") }) == closed)
        #expect(kept([overwrite(9, deny: "many")]) == closed)
        #expect(kept([overwrite(9, deny: "2048"), overwrite(10)], without: [RoleID(9)]) == closed)
        #expect(kept([overwrite(9, deny: "2048"), overwrite(10)], without: [RoleID(10)]).map(\.id) == [Snowflake(9)])
    }

    @Test func theSurplusOfALargeGuildIsItsLeastUsed() {
        let roles: [JSON] = (7..<510).map { ["id": JSON($0), "name": "r", "position": JSON($0)] }
        var channels: [JSON] = (1_000..<2_001).map { ["id": JSON($0), "name": "c", "type": 0] }
        channels[0] = channels[0].overlaid(with: [
            "last_message_id": "5000", "permission_overwrites": [["id": "8", "type": 0, "allow": "0", "deny": "1024"]],
        ])
        let report = MoveReport(isSilent: true)
        var layout = DiscordLayout(of: Self.guild, roles: roles, channels: channels, report: report)
        #expect(layout.absentRoles == [RoleID(9), RoleID(10), RoleID(11)])
        let ids = Set(layout.channels(after: .init()) { _ in true }.compactMap { $0["id"]?.intValue })
        #expect(ids.count == 1_000 && ids.contains(1_000) && !ids.contains(1_001) && report.kinds.count == 2)
    }

    @Test func aSeriesOfDiscordShowsItsNextOccurrence() throws {
        let start = try #require(Timestamp(iso8601: "2030-03-04T18:00:00Z"))
        let json: JSON = [
            "id": "1", "name": "e", "entity_type": 3, "entity_metadata": ["location": "l"],
            "scheduled_start_time": .string(start.iso8601),
            "scheduled_end_time": .string(start.adding(seconds: 60).iso8601),
            "recurrence_rule": ["frequency": 2, "interval": 1],
            "guild_scheduled_event_exceptions": [
                ["event_exception_id": JSON(Snowflake.lowest(atMilliseconds: start.milliseconds)), "is_canceled": true]
            ],
        ]
        var event = try ScheduledEvent(stored: ScheduledEvent.completing(discords: json), guildID: Self.guild)
        event.resume(at: start.adding(seconds: -3_600))
        #expect(event.start == start.adding(seconds: 7 * 86_400) && event.end == event.start.adding(seconds: 60))
        #expect(try ScheduledEvent(stored: event.stored, guildID: Self.guild) == event)
    }

    @Test func onlyDiscordsPicturesHaveAnotherFormat() {
        #expect(
            DiscordAddresses.webP(of: "https://cdn.example/icons/1/a_2.gif?size=512")
                == "https://cdn.example/icons/1/a_2.webp?animated=true&size=512")
        #expect(DiscordAddresses.webP(of: "https://cdn.example/attachments/1/2/a.gif") == nil)
    }
}
