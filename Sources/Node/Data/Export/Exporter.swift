import FluxConfiguration
import FluxCore
import FluxStore
import Foundation

/// Exports one guild to a new folder.
package enum Exporter {
    /// - Parameter guild: its id or name.
    package static func export(_ guild: String, of installation: Installation, to out: String?) async throws {
        try await ServerData.use(installation) { server in
            let ids = try await GuildLoading(server.database).ids(called: guild)
            guard ids.count < 2 else {
                throw CommandFailure(.usage, "\(guild): several guilds have this name; specify an id: \(ids)")
            }
            guard let id = ids.first, let loaded = try await GuildLoading(server.database).load(id) else {
                throw CommandFailure(.usage, "\(guild): no guild has this id or name")
            }
            try await write(loaded, to: URL(fileURLWithPath: out ?? "guild-\(id)").path, server)
        }
    }

    /// The folder gets its name last, so an interrupted export does not pass for a whole one.
    private static func write(_ guild: LoadedGuild, to folder: String, _ server: ServerData) async throws {
        let (manager, partial, report) = (FileManager.default, folder + ".partial", MoveReport())
        for path in [folder, partial] where manager.fileExists(atPath: path) {
            guard (try? manager.contentsOfDirectory(atPath: path))?.isEmpty == true else {
                throw CommandFailure(.cannotCreate, "\(path) already exists; remove it, or choose another --out")
            }
        }
        do {
            try manager.createDirectory(
                atPath: partial, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
            let media = ExportedMedia(folder: partial, storage: server.storage, report: report)
            let count = try await GuildExport(guild, database: server.database, media: media).run()
            guard rename(partial, folder) == 0 else {
                throw CommandFailure(
                    .cannotCreate, "\(folder): cannot be replaced; the whole export is in \(partial)")
            }
            report.say("\(guild.guild.name): exported \(counted(count, "message")) to \(folder)")
        } catch let error as CocoaError {
            throw CommandFailure(.cannotCreate, "\(partial): cannot be written: \(error.localizedDescription)")
        }
        guard report.problemCount == 0 else {
            throw CommandFailure(.failure, "the export is missing the files listed above")
        }
    }
}
