/// A guild's scheduled event (docs/api/events.md). A recurring one shows the times of its current occurrence.
package struct ScheduledEvent: Sendable, Equatable {
    /// Discord's `entity_type`.
    package enum Kind: Int, Sendable {
        case stage = 1
        case voice, external
    }

    package enum Status: Int, Sendable {
        case scheduled = 1
        case active, completed, canceled
    }

    /// The most events of a guild that are not finished. As many finished ones are kept.
    package static let limit = 100
    /// The most people who are interested in one event.
    package static let interestedLimit = 25_000

    package let id: Snowflake
    package let guildID: GuildID
    package var creatorID: UserID?
    package var name = ""
    package var description: String?
    package var image: String?
    package var kind = Kind.external
    /// Nil exactly for an external event, which has a `location`.
    package var channelID: ChannelID?
    package var location: String?
    /// The live stage of an active event.
    package var stageID: Snowflake?
    package internal(set) var status = Status.scheduled
    package internal(set) var start = Timestamp(microseconds: 0)
    package internal(set) var end: Timestamp?
    package internal(set) var series: EventSeries?
    /// Nil once the current occurrence has had its reminder.
    var remindAt: Timestamp?
    /// When the channel of an active event is next checked for people, and whether the last check found none.
    var checkAt: Timestamp?
    var wasEmpty = false
    /// Grows with each change that calendars show.
    package internal(set) var revision = 0
    package internal(set) var changedAt: Timestamp

    /// An event that has no name yet. `edit` fills it in.
    package init(id: Snowflake, guildID: GuildID, creatorID: UserID?) {
        (self.id, self.guildID, self.creatorID, changedAt) = (id, guildID, creatorID, id.timestamp)
    }

    package var isFinished: Bool { status == .completed || status == .canceled }

    /// The scheduled event object, without what depends on its reader or on other people.
    package var json: JSON { .written { write(to: &$0, withState: false) } }

    /// The same with what only the server needs: the form in Postgres and in exports.
    package var stored: JSON { .written { write(to: &$0, withState: true) } }

    package func write(to writer: inout JSONWriter, withState: Bool) {
        writer.beginObject()
        writer.field("id", id)
        writer.field("guild_id", guildID)
        writer.field("channel_id", channelID)
        writer.field("creator_id", creatorID)
        writer.field("name", name)
        writer.field("description", description)
        writer.field("image", image)
        writer.field("scheduled_start_time", start)
        writer.field("scheduled_end_time", end)
        // Members only.
        writer.field("privacy_level", 2)
        writer.field("status", status.rawValue)
        writer.field("entity_type", kind.rawValue)
        writer.field("entity_id", stageID)
        writer.field("entity_metadata", location.map { ["location": .string($0)] } ?? JSON.null)
        writer.key("recurrence_rule")
        if let series { series.rule.write(to: &writer) } else { writer.null() }
        writer.list("guild_scheduled_event_exceptions", of: series?.exceptions ?? []) { $0.write(to: &$1, eventID: id) }
        if let series { writer.field("original_scheduled_start_time", series.current) }
        if withState {
            writer.field("duration", series?.duration.map { Int($0) })
            writer.field("open_from", series?.openFrom)
            writer.field("remind_at", remindAt)
            writer.field("check_at", checkAt)
            writer.field("was_empty", wasEmpty)
            writer.field("revision", revision)
            writer.field("changed_at", changedAt)
        }
        writer.endObject()
    }

    /// Reads `stored` back, and throws the fields that are wrong. An export may have been edited, so nothing is trusted.
    package init(stored json: JSON, guildID: GuildID) throws(APIError) {
        var reader = BodyReader(json)
        self.init(
            id: reader.require("id", reader.snowflake("id")) ?? Snowflake(0), guildID: guildID,
            creatorID: reader.snowflake("creator_id").value)
        readDetails(from: &reader)
        stageID = reader.snowflake("entity_id").value
        status = reader.choice("status", of: [1, 2, 3, 4]).value.flatMap(Status.init) ?? status
        start = reader.require("scheduled_start_time", reader.eventTime("scheduled_start_time")) ?? start
        end = reader.eventTime("scheduled_end_time").value
        checkEnd(&reader)
        if let rule = reader.part("recurrence_rule", RecurrenceRule.init).value {
            let field = reader.integer("duration", in: 1...Int(EventSeries.durationLimit))
            let duration = kind == .external ? reader.require("duration", field) : field.value
            var series = EventSeries(rule, duration: duration.map { Int64($0) })
            series.current = reader.eventTime("original_scheduled_start_time").value ?? start
            series.openFrom = reader.eventTime("open_from").value ?? series.current
            series.exceptions =
                reader.parts("guild_scheduled_event_exceptions", count: 0...EventSeries.exceptionLimit) { part in
                    let key = "original_scheduled_start_time"
                    var exception = EventSeries.Exception(
                        original: part.require(key, part.eventTime(key)) ?? rule.start)
                    exception.read(from: &part)
                    return exception
                }.value ?? []
            self.series = series
        }
        remindAt = reader.timestamp("remind_at").value
        checkAt = reader.timestamp("check_at").value
        wasEmpty = reader.bool("was_empty").value ?? false
        revision = reader.integer("revision", in: 0...Int(Int32.max)).value ?? 0
        changedAt = reader.timestamp("changed_at").value ?? changedAt
        try reader.finish()
    }
}

extension APIError {
    /// The caller may be unable to view its channel.
    package static let unknownEvent = APIError(status: 404, code: 10070, message: "Unknown Guild Scheduled Event")
    package static let unknownEventException = APIError(
        status: 404, code: 10070, message: "Unknown Guild Scheduled Event Exception")
    package static let eventIsFinished = APIError(status: 400, code: 180000, message: "Cannot update a finished event")
}
