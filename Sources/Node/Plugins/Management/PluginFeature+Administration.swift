import FluxAPI
import FluxCore

/// Adding, updating and removing code.
extension PluginFeature {
    /// JSON's escapes can make a folder six times as large.
    package static let bodyLimit = 4 << 20

    /// The admin port serves these too.
    @RouteBuilder package var adminRoutes: [Route] {
        administration.admin(.get, "/admin/plugins", "List plugins", response: ["plugins": .list(.serverPlugin)]) { _ in
            ["plugins": .array(try await describe(Array(catalog.all().values)))]
        }
        previewRoute
        administration.admin(
            .put, "/admin/plugins/{plugin}", "Install a plugin", segments: ["plugin": .text],
            body: ["files": .map(.text)], response: .serverPlugin,
            notes: """
                `files` has the texts by name, in up to 4 MiB. It does not refuse a downgrade, so show the preview
                first. A server holds up to 200 plugins.
                """
        ) { try await install($0.text("plugin"), from: $0.json(limit: Self.bodyLimit)) }
        administration.admin(
            .delete, "/admin/plugins/{plugin}", "Remove a plugin", segments: ["plugin": .text], response: ["id": .text],
            errors: [910_160],
            notes: """
                Its bots and its data leave every guild. If it replaced a bundled plugin, that returns and keeps both.
                """
        ) { request in
            let id = try request.text("plugin")
            try await remove(id)
            return ["id": .string(id)]
        }
    }

    func describe(_ codes: [PluginCode]) async throws -> [JSON] {
        let (installed, counts) = try await (catalog.installedIDs(), store.guildCounts())
        return codes.sorted { $0.manifest.id < $1.manifest.id }.map {
            $0.json(isInstalled: installed.contains($0.manifest.id), guildCount: counts[$0.manifest.id] ?? 0)
        }
    }

    func checkedCode(in body: JSON) async throws -> PluginCode {
        guard let files = body["files"].flatMap(PluginCatalog.files) else {
            throw APIError.invalidPlugin("Must be an object with the text of each file.")
        }
        return try await checkedCode(files, field: "files")
    }

    func checkedCode(_ files: [String: String], field: String) async throws -> PluginCode {
        do throws(PluginProblem) {
            let code = try PluginCode(files: files)
            try await PluginWorker.check(code.files, on: loops)
            return code
        } catch {
            throw APIError.invalidPlugin(error.description, field: field)
        }
    }

    private func install(_ id: String, from body: JSON) async throws -> JSON {
        let code = try await checkedCode(in: body)
        guard code.manifest.id == id else {
            throw APIError.invalidPlugin("plugin.yaml: The id differs from the one in the path.")
        }
        guard try await catalog.install(code) else {
            throw APIError.notAdministrable("\(PluginCatalog.limit) plugins are installed already. Remove one first.")
        }
        try await announceCode(of: id)
        return try await describe([code])[0]
    }

    private func remove(_ id: String) async throws {
        let isBundled = PluginCatalog.bundled[id] != nil
        guard try await catalog.installedIDs().contains(id) else {
            throw isBundled ? APIError.notAdministrable("This plugin comes with Flux.") : APIError.unknownPlugin
        }
        // The code goes last, so after a crash the plugin is still listed and can be removed again.
        let guilds = isBundled ? [] : try await removeFromGuilds(id)
        try await catalog.remove(id)
        // A guild may have turned it on meanwhile.
        let late = isBundled ? [] : try await removeFromGuilds(id)
        try await announceCode(of: id, alsoIn: guilds + late)
    }

    private func removeFromGuilds(_ id: String) async throws -> [GuildID] {
        try await boundedMap(store.guilds(using: id), concurrency: 4) { guild in
            if let botID = guild.botID { try await bots.leave(guild.id, as: botID) }
            _ = try await store.delete(id, in: guild.id, entry: nil)
            return guild.id
        }
    }

    private func announceCode(of id: String, alsoIn others: [GuildID] = []) async throws {
        await changed(nil)
        let guilds = try await store.guilds(using: id).map(\.id) + others
        let code = try await catalog.code(id)
        _ = try await boundedMap(guilds, concurrency: 8) { guild in
            await services.announcePlugin(id, in: guild)
            try await roles.sync(id, in: guild, code: code)
        }
    }
}
