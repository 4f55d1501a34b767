import FluxCommands
import FluxCore

/// The replies about scheduled events.
extension GuildSchedule {
    func listEvents(_ request: GuildRequest, _ state: inout GuildState) -> GuildPlan {
        let visibility = state.visibility(of: request.callerID)
        let withCount = request.body["with_user_count"] == true
        return GuildPlan(
            reply: .ok { writeEvents(for: request.callerID, in: visibility, withCount: withCount, to: &$0, state) })
    }

    /// The list of those that are scheduled or active.
    func writeEvents(
        for userID: UserID, in visibility: ChannelVisibility?, withCount: Bool, to writer: inout JSONWriter,
        _ state: GuildState
    ) {
        writer.beginArray()
        for event in open where event.channelID.map({ visibility?.contains($0) == true }) ?? true {
            write(event, for: userID, withCount: withCount, to: &writer, state)
        }
        writer.endArray()
    }

    /// The reply to a change, whose event is not in the table yet.
    func reply(with event: ScheduledEvent, to userID: UserID, _ state: GuildState) -> CommandReply {
        .ok { write(event, body: Self.body(of: event), for: userID, withCount: true, to: &$0, state) }
    }

    /// The scheduled event object. With a reader it says whether they are interested.
    func write(
        _ event: ScheduledEvent, body: [UInt8]? = nil, for userID: UserID?, withCount: Bool,
        to writer: inout JSONWriter, _ state: GuildState
    ) {
        writer.beginObject()
        writer.rawMembers(body ?? self.body(of: event.id))
        if let creator = event.creatorID.flatMap({ state.members[$0]?.user }) {
            writer.key("creator")
            creator.write(to: &writer)
        }
        if withCount { writer.field("user_count", users(of: event.id).count) }
        if let userID, isInterested(userID, in: event.id) {
            writer.key("user_rsvp")
            writeInterest(of: userID, in: event.id, to: &writer, state)
        }
        writer.endObject()
    }

    /// The scheduled event user object, which is also the body of its two events.
    func writeInterest(
        of userID: UserID, in eventID: Snowflake, to writer: inout JSONWriter, _ state: GuildState,
        more: (inout JSONWriter) -> Void = { _ in }
    ) {
        writer.beginObject()
        writer.field("guild_id", state.id)
        writer.field("guild_scheduled_event_id", eventID)
        writer.field("user_id", userID)
        writer.field("response", 1)
        more(&writer)
        writer.endObject()
    }

    /// Interest is in a whole series, so an exception has the same users, and none if it is canceled.
    func listUsers(
        of event: ScheduledEvent, exception: Snowflake?, _ request: GuildRequest, _ state: GuildState
    ) throws(APIError) -> GuildPlan {
        var users = users(of: event.id)
        if let exception, try event.exception(exception).isCanceled { users = [] }
        let body = request.body
        let limit = min(max(1, body["limit"]?.intValue ?? 100), 100)
        var page = users.prefix(limit)
        if let before = body["before"]?.stringValue.flatMap({ Snowflake(cursor: $0) }) {
            page = users[..<users.place(for: before)].suffix(limit)
        } else if let after = body["after"]?.snowflakeValue {
            page = users[users.place(for: after)...].drop { $0 == after }.prefix(limit)
        }
        return .list(of: page.compactMap({ state.members[$0] })) { entry, writer in
            writeInterest(of: entry.user.id, in: event.id, to: &writer, state) { writer in
                if let exception { writer.field("guild_scheduled_event_exception_id", exception) }
                writer.key("user")
                entry.user.write(to: &writer)
                guard body["with_member"] == true else { return }
                writer.key("member")
                entry.member.write(to: &writer, user: entry.user)
            }
        }
    }

    func countUsers(of event: ScheduledEvent, _ request: GuildRequest) -> GuildPlan {
        let count = users(of: event.id).count
        let asked = Set((request.body.arrayValue ?? []).compactMap(\.snowflakeValue))
        var counts = JSONObject()
        for exception in event.series?.exceptions ?? [] where asked.contains(exception.id) {
            counts["\(exception.id)"] = JSON(exception.isCanceled ? 0 : count)
        }
        let json: JSON = [
            "guild_scheduled_event_count": JSON(count), "guild_scheduled_event_exception_counts": .object(counts),
        ]
        return GuildPlan(reply: .ok { $0.json(json) })
    }

    func calendar(of events: [ScheduledEvent], _ request: GuildRequest, _ state: inout GuildState) -> GuildPlan {
        let (userID, wantsAll) = (request.callerID, request.body["interested"] != true)
        let shown = events.filter {
            maySee($0, userID, &state) && (wantsAll || isInterested(userID, in: $0.id))
        }
        return .list(of: shown) { event, writer in
            let channelName = event.channelID.flatMap { state.channels[$0]?.name }
            CalendarFile.Entry(event, guildName: state.guild.name, channelName: channelName).write(to: &writer)
        }
    }
}
