import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore

/// Guild templates, as Discord has them. A guild can also be made from one of Discord's, or from a file.
package struct TemplateFeature: Feature {
    private typealias Template = GuildTemplates.Template
    private static let unknown = APIError(status: 404, code: 10057, message: "Unknown server template")

    package let tag = "Guilds"
    private let imports: ImportServices

    package init(imports: ImportServices) { self.imports = imports }

    static func newCode() -> String { Hexadecimal.encode(SecureRandom.bytes(8)) }

    private var services: Services { imports.services }
    private var templates: GuildTemplates { GuildTemplates(imports.database) }

    package var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/templates", "List templates", access: .user, response: .list(.template),
            needs: .manageGuild,
            notes: "The list is empty for a manager who cannot view all of the template's channels."
        ) {
            request in
            guard let template = try await templates.find(of: managedGuild(request)) else { return .json([] as JSON) }
            let (visible, reader) = (try await source(request), try request.caller.userID)
            // Leaving out the hidden channels would not do, because the code shows them.
            if reader != template.creator, GuildTemplate.hasPrivateChannels(template.source, beyond: visible) {
                let access = try await services.access(of: reader, in: template.guild)
                guard access.permissions.contains(.administrator) else { return .json([] as JSON) }
            }
            return .json([try await json(template, isDirty: template.source != visible)] as JSON)
        }
        Route(
            .post, "/guilds/{guild}/templates", "Create a template", access: .user, limit: .guildChange,
            body: ["name": .string(1, 100), "description?": .nullable(.string(0, 120))], response: .template,
            needs: .manageGuild, errors: [30031]
        ) { request in
            let template = Template(
                code: Self.newCode(), guild: try await managedGuild(request),
                creator: try request.caller.userID, name: "", source: try await source(request))
            let response = try await save(edit(template, by: request))
            try await showToGuild(template, request)
            return response
        }
        Route(
            .put, "/guilds/{guild}/templates/{code}", "Sync a template", access: .user, limit: .guildChange,
            segments: ["code": .text], response: .template, needs: .manageGuild, errors: [10057]
        ) { request in
            var template = try await own(request)
            (template.source, template.updatedAt) = (try await source(request), .now())
            return try await save(template)
        }
        Route(
            .patch, "/guilds/{guild}/templates/{code}", "Change a template", access: .user, limit: .guildChange,
            segments: ["code": .text], body: ["name?": .string(1, 100), "description?": .nullable(.string(0, 120))],
            response: .template, needs: .manageGuild, errors: [10057]
        ) { try await save(edit(own($0), by: $0)) }
        Route(
            .delete, "/guilds/{guild}/templates/{code}", "Delete a template", access: .user, limit: .guildChange,
            segments: ["code": .text], response: .template, needs: .manageGuild, errors: [10057]
        ) { request in
            let template = try await own(request)
            try await templates.delete(template.code)
            return .json(try await json(template))
        }
        Route(
            .get, "/guilds/templates/{code}", "Get a template", access: .anyone, segments: ["code": .text],
            query: ["source?": .choice("discord")], response: .template, errors: [10057],
            notes: "`source=discord` fetches Discord's template, and counts against `rate_limits.login`."
        ) { request in
            // Strangers must not use up what Discord allows this address.
            if request.query["source"] != nil { try await request.admit(to: .login) }
            return .json(try await named(request))
        }
        Route(
            .post, "/guilds/templates/{code}", "Create a guild from a template", access: .user, limit: .guildCreate,
            segments: ["code": .text], query: ["source?": .choice("discord")], body: .foundingByTemplate,
            responses: [201: .guild], errors: [10057, 30001, 910_019]
        ) { request in
            let template = try await named(request)
            let response = try await found(request, services.body(of: request, pictures: ["icon"]), from: template)
            if request.query["source"] == nil {
                await services.logger.attempt("count the use of a template") {
                    try await templates.countUse(of: request.text("code"))
                }
            }
            return response
        }
        Route(
            .post, "/guilds/templates", "Create a guild from a template's file", access: .user, limit: .guildCreate,
            body: .all(.foundingByTemplate, ["serialized_source_guild": .object]), responses: [201: .guild],
            errors: [30001, 910_019], notes: "The file has at most 250 roles, 500 channels and 1,000 overwrites."
        ) { request in
            let body = try await services.body(of: request, pictures: ["icon"])
            return try await found(request, body, from: body)
        }
    }

    /// The guild suspends only a template that it knows. A ban that has come in between takes it back.
    private func showToGuild(_ template: Template, _ request: APIRequest) async throws {
        guard services.version.allows(.seven) else { return }
        do { _ = try await services.guildReply(.suspension(.readTemplate), on: template.guild, request) } catch {
            try await templates.delete(template.code)
            throw error
        }
    }

    private func managedGuild(_ request: APIRequest) async throws -> GuildID {
        try await imports.guild(of: request, needing: .manageGuild)
    }

    private func own(_ request: APIRequest) async throws -> Template {
        guard let template = try await templates.find(of: managedGuild(request)),
            try template.code == request.text("code")
        else {
            throw Self.unknown
        }
        return template
    }

    /// It has only the channels that the caller sees. A list tells so whether it differs, too.
    private func source(_ request: APIRequest) async throws -> JSON {
        func read(_ operation: GuildOperation) async throws -> JSON {
            try JSON.parse(await services.guildReply(operation, on: request.id("guild"), request).body)
        }
        return GuildTemplate.source(
            of: try await read(.get(withCounts: false)), channels: try await read(.listChannels).arrayValue ?? [])
    }

    private func edit(_ old: Template, by request: APIRequest) async throws -> Template {
        var reader = BodyReader(try await request.rechecking { _ = try await managedGuild(request) }.json())
        var template = old
        let name = reader.name("name", 1...100)
        template.name = (old.name.isEmpty ? reader.require("name", name) : name.value) ?? old.name
        reader.optionalName("description", 0...120).apply(to: &template.description)
        try reader.finish()
        return template
    }

    private func save(_ template: Template) async throws -> APIResponse {
        guard try await templates.put(template) else {
            throw APIError(status: 400, code: 30031, message: "A server can only have a single template.")
        }
        return .json(try await json(template))
    }

    private func named(_ request: APIRequest) async throws -> JSON {
        let code = try request.text("code")
        guard (1...64).contains(code.utf8.count), code.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber) }) else {
            throw Self.unknown
        }
        guard request.query["source"] == "discord" else {
            guard let template = try await templates.find(code), !template.isSuspended else { throw Self.unknown }
            return try await json(template)
        }
        let found = try await DiscordError.refusing(field: "code") {
            try await imports.client(nil).getIfAllowed("/guilds/templates/\(code)")
        }
        guard let found else { throw Self.unknown }
        return found
    }

    private func found(_ request: APIRequest, _ body: JSON, from template: JSON) async throws -> APIResponse {
        var reader = BodyReader(template)
        let source = reader.require("serialized_source_guild", reader.object("serialized_source_guild")) ?? .null
        if !source.isNull, source["roles"]?.arrayValue == nil || source["channels"]?.arrayValue == nil {
            reader.refuse(
                "serialized_source_guild", code: "BASE_TYPE_REQUIRED", message: "Must have lists of roles and channels."
            )
        }
        // Founding has lower limits, but checks them only after each element has been converted.
        var lists = BodyReader(source.isNull ? [:] : source)
        _ = lists.list("roles", count: 0...ImportLimits.roles)
        _ = lists.list("channels", count: 0...ImportLimits.channels)
        try reader.finish()
        try lists.finish()
        let founding = GuildTemplate.founding(from: source).overlaid(with: body.keeping(["name", "icon"]))
        return try await services.createGuild(request, body: founding)
    }

    private func json(_ template: Template, isDirty: Bool = false) async throws -> JSON {
        let creator =
            try await services.directory.user(template.creator) ?? User(id: template.creator, username: "deleted_user")
        let json: JSON = [
            "code": .string(template.code), "name": .string(template.name),
            "description": template.description.map(JSON.string) ?? .null, "usage_count": JSON(template.usageCount),
            "creator_id": JSON(creator.id), "creator": .written { creator.write(to: &$0) },
            "created_at": .string(template.createdAt.iso8601), "updated_at": .string(template.updatedAt.iso8601),
            "source_guild_id": JSON(template.guild), "serialized_source_guild": GuildTemplate.shown(template.source),
            "is_dirty": isDirty ? true : nil,
        ]
        return template.isSuspended ? json.overlaid(with: ["suspended": true]) : json
    }
}

extension Schema {
    fileprivate static let foundingByTemplate: Schema = ["name": .string(1, 100), "icon?": .imageData]

    fileprivate static let template = named(
        "GuildTemplate",
        [
            "code": .text, "name": .text, "description": .nullable(.text), "usage_count": .integer, "creator_id": .id,
            "creator": .user, "created_at": .time, "updated_at": .time, "source_guild_id": .id,
            "serialized_source_guild": .object, "is_dirty": .nullable(.bool), "suspended?": .bool,
        ])
}
