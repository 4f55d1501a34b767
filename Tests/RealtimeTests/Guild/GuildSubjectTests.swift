import FluxCore
import FluxStore
import Foundation
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// The rules of scheduled events, stages, onboarding and forums, and the hooks that tie them to the guild.
@Suite struct GuildSubjectTests {
    private var world = GuildWorld()
    private let plain = GuildWorld.plain

    private mutating func make(_ operation: GuildOperation, _ body: JSON) throws -> Snowflake {
        let made = try world.perform(operation, body).json()
        return try #require(made["id"]?.snowflakeValue)
    }

    /// A stage channel, with an event that has started there.
    private mutating func liveEvent() throws -> (channel: ChannelID, event: Snowflake) {
        let channel = try make(.createChannel, ["name": "stage", "type": 13])
        let start = JSON.written { $0.timestamp(world.now.adding(seconds: 3_600)) }
        let event = try make(
            .scheduledEvent(.create),
            [
                "name": "talk", "entity_type": 1, "privacy_level": 2, "channel_id": JSON(channel),
                "scheduled_start_time": start,
            ])
        let started = try world.perform(.scheduledEvent(.update, event), ["status": 2])
        #expect(started.kinds == [.stageInstanceCreate, .guildScheduledEventUpdate])
        return (channel, event)
    }

    /// Without its `load` hook, a feature works until the next restart, and then seems to have lost its rows.
    @Test func everythingThatIsLoadedIsRead() throws {
        let folder = URL(fileURLWithPath: #filePath + "/../../../../Sources/Engine/Realtime").standardized.path
        let sources = try FileManager.default.subpathsOfDirectory(atPath: folder).filter { $0.hasSuffix(".swift") }
            .map { try String(contentsOfFile: "\(folder)/\($0)", encoding: .utf8) }
        let read = sources.filter { $0.contains("GuildState") }
            .flatMap { $0.components(separatedBy: "loaded.").dropFirst() }.map { String($0.prefix(while: \.isLetter)) }
        let loaded = LoadedGuild(
            guild: world.state.guild, roles: [], channels: [], members: [], inviteCount: 0, banCount: 0)
        let unread = Set(Mirror(reflecting: loaded).children.compactMap(\.label)).subtracting(read)
        #expect(unread.isEmpty, "Read `loaded.<field>` in the `load` hook of a GuildSubject")
    }

    @Test mutating func closingAStageCompletesItsEvent() throws {
        let (channel, event) = try liveEvent()
        let refusal = world.refusal(.voice(.closeStage, channel), by: plain)
        let closed = try world.perform(.voice(.closeStage, channel))
        #expect(refusal == 50013 && closed.kinds == [.guildScheduledEventUpdate, .stageInstanceDelete])
        #expect(world.state.schedule.all[event]?.status == .completed)
    }

    @Test mutating func aDeletedChannelTakesItsInvitesStageAndEvents() throws {
        let (channel, _) = try liveEvent()
        _ = try world.perform(.createInvite(channel, code: "abc"))
        let deleted = try world.perform(.deleteChannel(channel))
        #expect(deleted.kinds == [.inviteDelete, .stageInstanceDelete, .guildScheduledEventDelete])
        #expect(world.state.schedule.all.isEmpty && world.state.stages[channel] == nil)
    }

    @Test mutating func aHiddenChannelHidesItsStageAndEvents() throws {
        let (channel, event) = try liveEvent()
        let hiding = try world.perform(.setOverwrite(channel, target: plain), ["type": 1, "deny": "1024"])
        var told: [EventKind] = []
        for case .access(let changes)? in hiding.events.map(\.control) { told += changes.flatMap(\.hidden).map(\.kind) }
        #expect(told == [.stageInstanceDelete, .guildScheduledEventDelete, .channelDelete])
        let refusal = world.refusal(.scheduledEvent(.get, event), by: plain)
        #expect(refusal == APIError.unknownEvent.code)
        for (userID, count) in [(plain, 0), (GuildWorld.moderator, 1)] {
            let body = try JSON.parse(world.opening(for: userID, largeThreshold: 50, wantsPresences: false).body)
            #expect(body["stage_instances"]?.arrayValue?.count == count)
            #expect(body["guild_scheduled_events"]?.arrayValue?.count == count)
        }
    }

    @Test mutating func interestEndsWithTheMembership() throws {
        let (_, event) = try liveEvent()
        _ = try world.perform(.scheduledEvent(.addInterest, event), by: plain)
        let left = try world.perform(.leave, by: plain)
        #expect(left.kinds == [.guildScheduledEventUserRemove, .guildDelete, .guildMemberRemove])
        #expect(world.state.schedule.users(of: event).isEmpty)
    }

    @Test mutating func onboardingGivesOnlyHarmlessRoles() throws {
        func offering(_ role: RoleID) -> JSON {
            let option: JSON = ["title": "Yes", "role_ids": [JSON(role)], "channel_ids": [JSON(GuildWorld.general)]]
            return ["enabled": true, "prompts": [["title": "News?", "options": [option]]]]
        }
        let refusal = world.refusal(.newMembers(.updateOnboarding), offering(GuildWorld.mod))
        #expect(refusal == 50035)
        _ = try world.perform(.newMembers(.updateOnboarding), offering(GuildWorld.low))
        let answer: JSON = [
            "onboarding_responses": JSON(ids: world.state.newMembers.settings.onboarding.options.map(\.id))
        ]
        _ = try world.perform(.newMembers(.answerOnboarding), by: plain, answer)
        #expect(world.state.members[plain]?.member.roles == [GuildWorld.low])

        _ = try world.perform(.updateRole(GuildWorld.low), ["permissions": "8"])
        _ = try world.perform(.newMembers(.answerOnboarding), by: GuildWorld.moderator, answer)
        #expect(world.state.members[GuildWorld.moderator]?.member.roles == [GuildWorld.mod])
    }

    @Test mutating func onlyModeratorsSetAModeratedTagAndADeletedTagLeavesItsPosts() throws {
        let forum = try make(
            .createChannel, ["name": "help", "type": 15, "available_tags": [["name": "done", "moderated": true]]])
        let tag = try #require(world.state.channels[forum]?.forum?.tags.first?.id)
        var post = Channel(
            id: ChannelID(5), kind: .publicThread, guildID: GuildWorld.guildID, parentID: forum, ownerID: plain)
        post.thread = ThreadDetails(createdAt: world.now)
        post.post = PostDetails(tags: [])
        _ = world.state.apply([.subject(ThreadChange.created(post))], at: world.now)
        let refusals = [plain, GuildWorld.owner].map {
            world.refusal(.updateChannel(post.id), by: $0, ["applied_tags": [JSON(tag)]])
        }
        #expect(refusals == [50013, nil])
        let untagged = try world.perform(.updateChannel(forum), ["available_tags": []])
        #expect(untagged.kinds == [.channelUpdate, .threadUpdate] && world.state.threads[post.id]?.post?.tags == [])
    }
}
