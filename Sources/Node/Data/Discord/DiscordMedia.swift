import FluxAPI
import FluxCore

/// Downloads from Discord. The files of messages are fetched with their page, before their links expire. Pictures are fetched when asked for.
struct DiscordDownloads: Sendable {
    typealias Files = [String: Result<UploadedContent, ExportFolder.Unusable>]

    let client: DiscordClient
    let format: DiscordFormat
    let spool: UploadSpool

    /// Rewrites a message and fetches its files. If one fails, the message is read again, which renews their links.
    func withFiles(_ json: JSON, in channel: ChannelID, pinnedAt: JSON? = .none) async throws -> (
        message: JSON, files: Files
    ) {
        var message = format.message(json, pinnedAt: pinnedAt)
        var files = try await fetch(format.downloads(of: message))
        if files.values.contains(where: { (try? $0.get()) == nil }), let id = json["id"]?.snowflakeValue,
            let renewed = try await client.getIfAllowed("/channels/\(channel)/messages/\(id)")
        {
            message = format.message(renewed, pinnedAt: pinnedAt)
            files = try await fetch(format.downloads(of: message))
        }
        return (message, files)
    }

    func fetch(_ addresses: [String], limit: Int = ExportFolder.fileLimit) async throws -> Files {
        var files: Files = [:]
        for address in addresses {
            do {
                files[address] = .success(try await client.download(address, limit: limit, into: spool))
            } catch DiscordError.refused(_, _, let reason), DiscordError.unreachable(let reason) {
                files[address] = .failure(ExportFolder.Unusable(reason: "Discord does not give it: \(reason)"))
            }
        }
        return files
    }
}

/// The downloads that are at hand.
final class DiscordMedia: MediaSource {
    /// Pictures that are fetched side by side.
    private static let concurrency = 8

    var files: DiscordDownloads.Files = [:]
    private var pictures: DiscordDownloads.Files = [:]
    private let downloads: DiscordDownloads

    init(_ downloads: DiscordDownloads) { self.downloads = downloads }

    func name(of file: String) -> String { file }

    func locate(_ address: String, from file: String) -> String? { (try? files[address]?.get()) == nil ? nil : address }

    func content(_ address: String, from file: String, limit: Int) async throws -> UploadedContent {
        var found = files[address] ?? pictures.removeValue(forKey: address)
        if found == nil { found = try await downloads.fetch([address], limit: limit)[address] }
        guard let content = try found?.get(), content.size <= limit else {
            throw ExportFolder.Unusable(reason: "it is too large")
        }
        return content
    }

    func prepare(_ addresses: [String]) async throws {
        let downloads = downloads
        pictures = try await withThrowingTaskGroup(of: DiscordDownloads.Files.self) { group in
            for lane in 0..<min(Self.concurrency, addresses.count) {
                let share = stride(from: lane, to: addresses.count, by: Self.concurrency).map { addresses[$0] }
                group.addTask { try await downloads.fetch(share, limit: ImageStore.limit) }
            }
            return try await group.reduce(into: [:]) { $0.merge($1) { first, _ in first } }
        }
    }
}
