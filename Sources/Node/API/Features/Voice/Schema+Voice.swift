extension Schema {
    static let voiceState = named(
        "VoiceState",
        [
            "guild_id": .id, "channel_id": .id, "user_id": .id, "session_id": .text, "member": .member, "mute": .bool,
            "deaf": .bool,
            "self_mute": .bool, "self_deaf": .bool, "self_video": .bool, "self_stream": .bool, "suppress": .bool,
            "request_to_speak_timestamp": .nullable(.time), "encoder?": .choice("allowed", "live"),
        ])
    static let stageInstance = named(
        "StageInstance",
        [
            "id": .id, "guild_id": .id, "channel_id": .id, "topic": .text, "privacy_level": .integer,
            "discoverable_disabled": .bool,
            "guild_scheduled_event_id": .nullable(.id),
        ])
    static let sound = named(
        "SoundboardSound",
        [
            "sound_id": .id, "guild_id": .id, "name": .text, "volume": .number, "emoji_id": .nullable(.id),
            "emoji_name": .nullable(.text), "available": .bool, "user?": .user,
        ])
    static let soundEdit: Schema = [
        "name?": .string(2, 32), "volume?": .nullable(.number), "emoji_id?": .nullable(.id),
        "emoji_name?": .nullable(.string(0, 100)),
    ]
    static let newSound = all(soundEdit, ["name": .string(2, 32), "sound": .matching("^data:[^,]*;base64,")])
    static let callRecipients = named("CallRecipients", ["recipients?": .nullable(.list(.id, 0, 10))])
}
