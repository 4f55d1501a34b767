extension Schema {
    private static let weekday = range(0, 6)
    private static let recurrenceRule = named(
        "RecurrenceRule",
        [
            "start?": .time, "end?": .nullable(.time), "frequency": .range(0, 3), "interval?": .nullable(.range(1, 52)),
            "by_weekday?": .nullable(.list(weekday, 0, 7)),
            "by_n_weekday?": .nullable(.list(["n": .choice(1, 2, 3, 4, 5, -1), "day": weekday], 0, 7)),
            "by_month?": .nullable(.list(.range(1, 12), 0, 12)),
            "by_month_day?": .nullable(.list(.range(-1, 31), 0, 33)),
            "count?": .nullable(.range(1, 1_000)), "time_zone?": .nullable(.string(1, 64)),
        ])
    private static let eventDetails: Schema = [
        "description?": .nullable(.string(0, 1_000)), "channel_id?": .nullable(.id), "privacy_level?": .choice(2),
        "entity_metadata?": .nullable(["location?": .string(1, 100)]), "scheduled_end_time?": .nullable(.time),
        "recurrence_rule?": .nullable(recurrenceRule),
    ]

    static let newScheduledEvent = all(
        eventDetails,
        ["name": .string(1, 100), "entity_type": .range(1, 3), "scheduled_start_time": .time, "image?": .imageData])
    static let scheduledEventEdit = all(
        eventDetails,
        [
            "name?": .string(1, 100), "entity_type?": .range(1, 3), "scheduled_start_time?": .time,
            "image?": .imageData, "status?": .range(1, 4),
        ])
    static let scheduledEvent = named(
        "ScheduledEvent",
        .all(
            eventDetails,
            [
                "id": .id, "guild_id": .id, "creator_id": .nullable(.id), "creator?": .user, "name": .text,
                "image": .imageHash, "scheduled_start_time": .time, "status": .range(1, 4), "entity_type": .range(1, 3),
                "entity_id": .nullable(.id), "guild_scheduled_event_exceptions": .list(eventException),
                "original_scheduled_start_time?": .time, "user_count?": .integer, "user_rsvp?": eventUser,
            ]))

    static let eventExceptionEdit: Schema = [
        "scheduled_start_time?": .nullable(.time), "scheduled_end_time?": .nullable(.time),
        "is_canceled?": .nullable(.bool),
    ]
    static let newEventException = all(eventExceptionEdit, ["original_scheduled_start_time": .time])
    static let eventException = named(
        "ScheduledEventException", .all(newEventException, ["event_id": .id, "event_exception_id": .id]))

    static let eventUser = named(
        "ScheduledEventUser",
        [
            "guild_id": .id, "guild_scheduled_event_id": .id, "guild_scheduled_event_exception_id?": .id,
            "user_id": .id,
            "response": .choice(1), "user?": .user, "member?": .member,
        ])
    static let pageOfEventUsers: Schema = [
        "limit?": .range(1, 100), "before?": .id, "after?": .id, "with_member?": .bool,
    ]
}
