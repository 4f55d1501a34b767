import FluxCore
import FluxStore

/// The emoji of an application, for its bot and its owner (protocol 5.8).
struct ApplicationEmojiRoutes {
    private static let path = "/applications/{application}/emojis"

    let services: Services
    let applications: ApplicationService
    let emojis: ApplicationEmojis

    @RouteBuilder var routes: [Route] {
        Route(
            .get, Self.path, "List an application's emoji", access: .user, response: ["items": .list(.guildEmoji)],
            notes: "Only the application's owner and its bot may use the routes of its emoji."
        ) {
            let all = try await emojis.list(of: applications.own($0))
            return .object { $0.list("items", of: all) { $0.write(to: &$1) } }
        }
        Route(
            .post, Self.path, "Create an application's emoji", access: .user, limit: .guildChange,
            body: ["name": .emojiName, "image": .imageData], responses: [201: .guildEmoji], errors: [30008],
            notes: """
                An application has up to 2,000, with unique names. Only its bot can use them, and it needs no
                USE_EXTERNAL_EMOJIS.
                """
        ) { try await create($0) }
        Route(.get, Self.path + "/{emoji}", "Get an application's emoji", access: .user, response: .guildEmoji) {
            try await show($0.id("emoji"), of: applications.own($0))
        }
        Route(
            .patch, Self.path + "/{emoji}", "Rename an application's emoji", access: .user, limit: .guildChange,
            body: ["name?": .emojiName], response: .guildEmoji
        ) { try await rename($0) }
        Route(.delete, Self.path + "/{emoji}", "Delete an application's emoji", access: .user, limit: .guildChange) {
            let id = try $0.id("emoji")
            guard try await emojis.delete(id, of: applications.own($0)) else { throw APIError.unknownEmoji }
            await services.images.forgetEmoji(id)
            return .noContent
        }
    }

    private func create(_ request: APIRequest) async throws -> APIResponse {
        let application = try await applications.own(request)
        let body = try await request.json(pictures: ["image"])
        var reader = BodyReader(body)
        let name = reader.emojiName(isRequired: true) ?? ""
        try reader.finish()
        let id = try services.owners.mintID()
        let isAnimated = try await services.images.keepEmoji(body["image"], as: id)
        try Self.check(
            await emojis.create(id, named: name, animated: isAnimated, by: request.caller.userID, of: application))
        var response = try await show(id, of: application)
        response.status = 201
        return response
    }

    private func rename(_ request: APIRequest) async throws -> APIResponse {
        let (application, id) = (try await applications.own(request), try request.id("emoji"))
        var reader = BodyReader(try await request.json())
        let name = reader.emojiName(isRequired: false)
        let unchanged = try await show(id, of: application)
        try reader.finish()
        guard let name else { return unchanged }
        try Self.check(await emojis.rename(id, to: name, of: application))
        return try await show(id, of: application)
    }

    private func show(_ id: EmojiID, of application: ApplicationID) async throws -> APIResponse {
        guard let emoji = try await emojis.find(id, of: application) else { throw APIError.unknownEmoji }
        return .writing(emoji.write)
    }

    private static func check(_ refusal: ApplicationEmojis.Refusal?) throws(APIError) {
        switch refusal {
        case .nameTaken:
            throw .form(
                ["name"], code: "APPLICATION_EMOJI_NAME_ALREADY_TAKEN",
                message: "The application already has an emoji with this name.")
        case .full:
            throw APIError(
                status: 400, code: APIError.tooManyEmojis.code,
                message: "Maximum number of emojis reached (\(ApplicationEmoji.limit))")
        case nil: break
        }
    }
}
