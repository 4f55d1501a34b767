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

extension RouteDescription {
    static let voice: [Self] = [
        Self(
            "GET /guilds/{guild}/voice-states/{user}", "Get a voice state", path: ["user": .idOrMe], answer: .voiceState
        ),
        Self(
            "PATCH /guilds/{guild}/voice-states/{user}", "Change who speaks on a stage", path: ["user": .idOrMe],
            body: ["channel_id?": .id, "suppress?": .bool, "request_to_speak_timestamp?": .nullable(.time)]),
        Self(
            "POST /stage-instances", "Open a stage", body: ["channel_id": .id, "topic": .string(1, 120)],
            answer: .stageInstance),
        Self("GET /stage-instances/{channel}", "Get a live stage", answer: .stageInstance),
        Self(
            "PATCH /stage-instances/{channel}", "Change a stage's topic", body: ["topic?": .string(1, 120)],
            answer: .stageInstance),
        Self("DELETE /stage-instances/{channel}", "Close a stage"),
        Self("POST /channels/{channel}/call/ring", "Ring the recipients of a call", body: .callRecipients),
        Self(
            "POST /channels/{channel}/call/stop-ringing", "Refuse a call, or stop ringing others", body: .callRecipients
        ),
    ]
}
