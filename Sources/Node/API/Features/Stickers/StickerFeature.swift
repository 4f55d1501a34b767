import FluxCommands
import FluxCore
import FluxStore
import NIOCore

/// The stickers of guilds (protocol 5.4).
public struct StickerFeature: Feature {
    /// A file that is somewhat too large is read, so that its refusal names the field.
    private static let formLimits = MultipartLimits(files: 1, fieldBytes: 16 << 10, fileBytes: 4 << 20)

    public let tag = "Guilds"
    private let services: Services
    private let stickers: Stickers

    public init(services: Services, database: Database) {
        self.services = services
        stickers = Stickers(database)
    }

    public var routes: [Route] {
        Route(.get, "/guilds/{guild}/stickers", "List stickers", access: .user, response: .list(.sticker)) {
            try await perform(.list, $0)
        }
        Route(
            .get, "/guilds/{guild}/stickers/{sticker}", "Get a guild's sticker", access: .user, response: .sticker,
            errors: [10060]
        ) {
            try await perform(.get($0.id("sticker")), $0)
        }
        Route(
            .get, "/stickers/{sticker}", "Get a sticker", access: .user, response: .sticker, errors: [10060],
            notes: "Unlike on Discord, it is only for members of the sticker's guild."
        ) { request in
            guard let sticker = try await stickers.find([request.id("sticker")], of: request.caller.userID).first else {
                throw APIError.unknownSticker
            }
            return try await services.perform(.sticker(.get(sticker.id)), on: sticker.guildID, request)
        }
        Route(
            .post, "/guilds/{guild}/stickers", "Create a sticker", access: .user, limit: .guildChange,
            body: .newSticker(file: .imageData), form: .newSticker(file: .bytes), responses: [201: .sticker],
            errors: [30039],
            notes: """
                It needs CREATE_GUILD_EXPRESSIONS or MANAGE_GUILD_EXPRESSIONS. `file` is a PNG, APNG or GIF of up to 512
                KiB, in Discord's form or as a data URI.
                """
        ) { try await create($0) }
        Route(
            .patch, "/guilds/{guild}/stickers/{sticker}", "Change a sticker", access: .user, limit: .guildChange,
            body: .stickerEdit, response: .sticker, errors: [10060],
            notes: "It needs MANAGE_GUILD_EXPRESSIONS, or CREATE_GUILD_EXPRESSIONS for one's own."
        ) { request in
            try await perform(.update(request.id("sticker")), request, body: request.json())
        }
        Route(
            .delete, "/guilds/{guild}/stickers/{sticker}", "Delete a sticker", access: .user, limit: .guildChange,
            errors: [10060], notes: "It needs MANAGE_GUILD_EXPRESSIONS, or CREATE_GUILD_EXPRESSIONS for one's own."
        ) { request in
            let id = try request.id("sticker")
            let response = try await perform(.delete(id), request)
            await services.images.forgetEmoji(id)
            return response
        }
    }

    private func perform(_ operation: StickerOperation, _ request: APIRequest, body: JSON = .null) async throws
        -> APIResponse
    {
        try await services.perform(.sticker(operation), on: request.id("guild"), request, body: body)
    }

    /// Keeps the picture before the guild has the sticker, because members ask for it as soon as they hear of it.
    private func create(_ request: APIRequest) async throws -> APIResponse {
        // Who is no member leaves no file here.
        _ = try await services.access(of: request.caller.userID, in: request.id("guild"))
        let (body, picture) = try await read(request)
        let id = try services.owners.mintID()
        let format = try await services.images.keepSticker(picture, as: id)
        return try await perform(.create(id, format), request, body: body.keeping(["name", "description", "tags"]))
    }

    /// Discord's form, or JSON with a data URI as for an emoji.
    private func read(_ request: APIRequest) async throws -> (body: JSON, picture: [UInt8]) {
        guard request.contentType == "multipart/form-data" else {
            let body = try await request.json(pictures: ["file"])
            return (body, try ImageStore.bytes(of: body["file"] ?? .null, field: "file"))
        }
        let form = try await MultipartForm.read(
            request.http, limits: Self.formLimits, spool: services.spool, fields: ["name", "description", "tags"])
        guard let file = form.files.first?.content else {
            throw APIError.form(["file"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
        }
        return (form.payload ?? .null, Array(buffer: try await file.read(0..<file.size)))
    }
}
