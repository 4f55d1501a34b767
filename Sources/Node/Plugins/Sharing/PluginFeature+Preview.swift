import FluxAPI
import FluxCore
import Foundation
import NIOPosix

/// Shows an administrator what installing a plugin would do.
extension PluginFeature {
    /// The largest archive in base64, with room to spare.
    package static let previewBodyLimit = 14 << 20

    var previewRoute: Route {
        administration.admin(
            .post, "/admin/plugin-previews", "Preview a plugin", body: ["archive?": .text, "files?": .map(.text)],
            response: .pluginPreview,
            notes: """
                It takes a file in base64 as `archive`, or `files`, in up to 14 MiB, and installs nothing. `current` is
                the plugin that it would replace, and `added` what it asks for beyond that.
                """
        ) { try await preview($0.json(limit: Self.previewBodyLimit)) }
    }

    private func preview(_ body: JSON) async throws -> JSON {
        let code: PluginCode
        if let archive = body["archive"], !archive.isNull {
            code = try await checkedCode(unpack(archive), field: "archive")
        } else {
            code = try await checkedCode(in: body)
        }
        let manifest = code.manifest
        let current = try await catalog.code(manifest.id)
        let granted = current.map { PluginGrant($0.manifest) } ?? PluginGrant(stored: [:])
        let isDowngrade = current.map { PluginVersion.isOlder(manifest.version, than: $0.manifest.version) } ?? false
        let described = try await describe(current.map { [$0] } ?? [])
        return [
            "plugin": code.summary, "files": code.filesJSON, "current": described.first ?? .null,
            "added": granted.additions(in: manifest).json, "downgrade": .bool(isDowngrade),
        ]
    }

    private func unpack(_ archive: JSON) async throws -> [String: String] {
        do {
            return try await NIOThreadPool.singleton.runIfActive {
                guard let bytes = archive.stringValue.flatMap({ Data(base64Encoded: $0) }) else {
                    throw APIError.invalidPlugin("Must be a file in base64.", field: "archive")
                }
                return try PluginArchive.files(in: Array(bytes))
            }
        } catch let problem as PluginProblem {
            throw APIError.invalidPlugin(problem.description, field: "archive")
        }
    }
}
