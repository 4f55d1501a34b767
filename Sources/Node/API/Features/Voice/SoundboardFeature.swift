import FluxCommands
import FluxCore
import FluxPictures

/// The sounds of guilds, and playing them in voice channels.
public struct SoundboardFeature: Feature {
    private static let byteLimit = 512 << 10
    private static let secondLimit = 5.2
    private static let fields = ["name", "volume", "emoji_id", "emoji_name"]

    public let tag = "Voice"
    private let services: Services

    public init(services: Services) { self.services = services }

    public var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/soundboard-sounds", "List sounds", access: .user, response: ["items": .list(.sound)]
        ) { try await perform(.list, $0.id("guild"), $0) }
        Route(
            .get, "/guilds/{guild}/soundboard-sounds/{sound}", "Get a sound", access: .user, response: .sound,
            errors: [10097]
        ) {
            try await perform(.get, $0.id("sound"), $0)
        }
        Route(
            .post, "/guilds/{guild}/soundboard-sounds", "Create a sound", access: .user, limit: .guildChange,
            body: .newSound, responses: [201: .sound], errors: [30045],
            notes: """
                It needs CREATE_GUILD_EXPRESSIONS or MANAGE_GUILD_EXPRESSIONS. `sound` is a data URI of an MP3 file, or
                of Opus or Vorbis in Ogg, with up to 512 KiB and 5.2 seconds.
                """
        ) { try await create($0) }
        Route(
            .patch, "/guilds/{guild}/soundboard-sounds/{sound}", "Change a sound", access: .user, limit: .guildChange,
            body: .soundEdit, response: .sound, errors: [10097],
            notes: "It needs MANAGE_GUILD_EXPRESSIONS, or CREATE_GUILD_EXPRESSIONS for one's own."
        ) { request in
            try await perform(.update, request.id("sound"), request, body: request.json())
        }
        Route(
            .delete, "/guilds/{guild}/soundboard-sounds/{sound}", "Delete a sound", access: .user, limit: .guildChange,
            errors: [10097], notes: "It needs MANAGE_GUILD_EXPRESSIONS, or CREATE_GUILD_EXPRESSIONS for one's own."
        ) { request in
            let id = try request.id("sound")
            let response = try await perform(.delete, id, request)
            await services.images.forgetEmoji(id)
            return response
        }
        Route(
            .post, "/channels/{channel}/send-soundboard-sound", "Play a sound", access: .user, limit: .soundboard,
            body: ["sound_id": .id, "source_guild_id?": .nullable(.id)], needs: [.speak, .useSoundboard],
            errors: [10097, 50024, 50167, 50168],
            notes: """
                Another guild's sound also needs USE_EXTERNAL_SOUNDS, and a membership there. Stages and calls have no
                soundboard.
                """
        ) { try await play($0) }
    }

    private func perform(_ operation: SoundOperation, _ id: Snowflake, _ request: APIRequest, body: JSON = .null)
        async throws -> APIResponse
    {
        try await services.perform(
            .sound(operation, id), on: request.id("guild"), request, body: body.keeping(Self.fields))
    }

    /// Keeps the file before the guild has the sound, because members may ask for it as soon as they hear of it.
    private func create(_ request: APIRequest) async throws -> APIResponse {
        // Who is no member leaves no file here.
        _ = try await services.access(of: request.caller.userID, in: request.id("guild"))
        let body = try await request.json(pictures: ["sound"])
        let (bytes, file) = try Self.file(in: body)
        let id = try services.owners.mintID()
        try await services.images.keep(bytes, ofType: file.contentType, ofExpression: id)
        return try await perform(.create, id, request, body: body)
    }

    private static func file(in body: JSON) throws(APIError) -> (bytes: [UInt8], file: SoundFile) {
        guard let text = body["sound"]?.stringValue, let bytes = DataURI.decode(text) else {
            throw .form(["sound"], code: "SOUND_INVALID", message: "Must be a sound as a base64 data URI.")
        }
        guard bytes.count <= byteLimit else {
            throw .form(
                ["sound"], code: "BINARY_TYPE_MAX_SIZE", message: "File cannot be larger than \(byteLimit >> 10) KiB.")
        }
        guard let file = SoundFile(bytes), let clean = try? CleanMedia.cleaned(bytes) else {
            throw .form(["sound"], code: "SOUND_INVALID", message: "Must be an MP3 or Ogg file.")
        }
        guard file.seconds <= secondLimit else {
            throw .form(["sound"], code: "SOUND_TOO_LONG", message: "Cannot be longer than \(secondLimit) seconds.")
        }
        return (clean, file)
    }

    private func play(_ request: APIRequest) async throws -> APIResponse {
        var reader = BodyReader(try await request.json())
        let source = reader.snowflake("source_guild_id").value
        guard let id = reader.require("sound_id", reader.snowflake("sound_id")) else {
            throw APIError.form(reader.errors)
        }
        try reader.finish()
        let channel = try request.id("channel")
        var body: JSON = ["sound_id": JSON(id)]
        if let source, source != (try await services.owners.guild(of: channel)) {
            body = ["external": try JSON.parse(await services.guildReply(.sound(.get, id), on: source, request).body)]
        }
        return try await services.performInGuild(of: channel, request, body: body, .sound(.play, channel))
    }
}
