import FluxCommands
import FluxCore

/// Voice states, channel statuses, stream previews, live stages and ringing (protocol 9.6).
public struct VoiceFeature: Feature {
    public let tag = "Voice"
    let services: Services

    public init(services: Services) { self.services = services }

    public var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/voice-states/{user}", "Get a voice state", access: .user,
            segments: ["user": .idOrMe], response: .voiceState, needs: .viewChannel, errors: [10065]
        ) { try await perform(onState: .state, $0) }
        Route(
            .patch, "/guilds/{guild}/voice-states/{user}", "Change who speaks on a stage", access: .user,
            limit: .guildChange, segments: ["user": .idOrMe],
            body: ["channel_id?": .id, "suppress?": .bool, "request_to_speak_timestamp?": .nullable(.time)],
            errors: [10065, 30102, 50024],
            notes: """
                Asking to speak needs REQUEST_TO_SPEAK. Speaking, and any change of somebody else, needs MUTE_MEMBERS.
                `suppress` clears the request.
                """
        ) { try await perform(onState: .updateState, $0) }
        Route(
            .put, "/channels/{channel}/voice-status", "Set a voice channel's status", access: .user,
            limit: .guildChange, body: ["status?": .nullable(.string(0, 500))], needs: .setVoiceChannelStatus,
            errors: [50009, 50024, 200_000, 200_001],
            notes: "From outside the channel it also needs MANAGE_CHANNELS. A missing, null or blank status clears it."
        ) { try await perform(onChannel: .setStatus, $0) }
        Route(
            .get, "/channels/{channel}/stream-previews/{user}", "Get a stream's preview", access: .person,
            response: ["image": .nullable(.text)],
            notes: """
                It is for people who may join the call. No event announces a new picture, so poll while you show it.
                """
        ) { request in
            try await services.perform(.streamPreview(request.id("user")), on: request.id("channel"), request)
        }
        Route(
            .put, "/channels/{channel}/stream-preview", "Set the preview of one's stream", access: .person,
            body: ["image?": .nullable(.matching("^" + StreamPreview.prefix))], errors: [40032],
            notes: """
                `image` is a JPEG data URI of up to 65,536 characters and 640 pixels a side, and null clears it. It is
                kept until the stream ends, or its sender gets a new voice token.
                """
        ) { request in
            let body = try StreamPreview.checked(await request.json())
            return try await services.perform(.setStreamPreview, on: request.id("channel"), request, body: body)
        }
        Route(
            .post, "/stage-instances", "Open a stage", access: .user, limit: .guildChange,
            body: ["channel_id": .id, "topic": .string(1, 120), "guild_scheduled_event_id?": .nullable(.id)],
            response: .stageInstance, needs: [.manageChannels, .muteMembers, .moveMembers], errors: [50024, 150_006]
        ) { request in
            let body = try await request.json()
            var reader = BodyReader(body)
            guard let channel = reader.require("channel_id", reader.snowflake("channel_id")) else {
                throw APIError.form(reader.errors)
            }
            return try await services.performInGuild(of: channel, request, body: body, .voice(.openStage, channel))
        }
        Route(
            .get, "/stage-instances/{channel}", "Get a live stage", access: .user, response: .stageInstance,
            needs: .viewChannel, errors: [10067]
        ) {
            try await perform(onChannel: .stage, $0)
        }
        Route(
            .patch, "/stage-instances/{channel}", "Change a stage's topic", access: .user, limit: .guildChange,
            body: ["topic?": .string(1, 120)], response: .stageInstance,
            needs: [.manageChannels, .muteMembers, .moveMembers], errors: [10067]
        ) { try await perform(onChannel: .updateStage, $0) }
        Route(
            .delete, "/stage-instances/{channel}", "Close a stage", access: .user, limit: .guildChange,
            needs: [.manageChannels, .muteMembers, .moveMembers], errors: [10067]
        ) {
            try await perform(onChannel: .closeStage, $0)
        }
        Route(
            .post, "/channels/{channel}/call/ring", "Ring the recipients of a call", access: .person,
            limit: .guildChange, body: .callRecipients, errors: [40032, 50033],
            notes: "The caller must be in the call. By default it rings all who are not."
        ) { request in
            try await services.perform(.setRinging(true), on: request.id("channel"), request, body: request.json())
        }
        Route(
            .post, "/channels/{channel}/call/stop-ringing", "Refuse a call, or stop ringing others", access: .person,
            body: .callRecipients, errors: [40032, 50033],
            notes: "By default it stops the caller's own ring. Only somebody in the call can name others."
        ) { request in
            try await services.perform(.setRinging(false), on: request.id("channel"), request, body: request.json())
        }
    }

    private func perform(onState operation: VoiceOperation, _ request: APIRequest) async throws -> APIResponse {
        try await services.perform(
            .voice(operation, request.userID()), on: request.id("guild"), request, body: request.json())
    }

    private func perform(onChannel operation: VoiceOperation, _ request: APIRequest) async throws -> APIResponse {
        let channel = try request.id("channel")
        return try await services.performInGuild(of: channel, request, body: request.json(), .voice(operation, channel))
    }
}
