extension Schema {
    static let voiceState = named(
        "VoiceState",
        [
            "guild_id": .id, "channel_id": .id, "user_id": .id, "session_id": .text, "member": .member, "mute": .bool,
            "deaf": .bool,
            "self_mute": .bool, "self_deaf": .bool, "self_video": .bool, "self_stream": .bool, "suppress": .bool,
            "request_to_speak_timestamp": .nullable(.time),
        ])
    static let stageInstance = named(
        "StageInstance",
        [
            "id": .id, "guild_id": .id, "channel_id": .id, "topic": .text, "privacy_level": .integer,
            "discoverable_disabled": .bool,
            "guild_scheduled_event_id": .nullable(.id),
        ])
    static let callRecipients = named("CallRecipients", ["recipients?": .nullable(.list(.id, 0, 10))])
}
