import FluxAPI
import FluxCore
import FluxFiles

/// Downloads from Discord. The files of messages are fetched with their page, before their links expire. Pictures are fetched when asked for.
struct DiscordDownloads: Sendable {
    typealias Files = [String: Result<UploadedContent, ExportFolder.Unusable>]

    /// Downloads of one call that run side by side.
    fileprivate static let concurrency = 8
    /// Between a move's attempts while Discord's file server fails. With the retries of each download they last over a minute.
    static let pauses: [Duration] = [.seconds(4), .seconds(8), .seconds(16)]
    fileprivate static let outage = "Discord's file server fails"

    let client: DiscordClient
    let format: DiscordFormat
    let spool: UploadSpool

    /// Rewrites a message and fetches its files. If one fails, the message is read again, which renews their links.
    func withFiles(_ json: JSON, in channel: ChannelID, pinnedAt: JSON? = .none) async throws -> (
        message: JSON, files: Files
    ) {
        var message = format.message(json, pinnedAt: pinnedAt)
        var files = try await fetch(format.downloads(of: message))
        if files.contains(where: { $0.value.failure != nil && client.isOfDiscord($0.key) }),
            let id = json["id"]?.snowflakeValue,
            let renewed = try await client.getIfAllowed("/channels/\(channel)/messages/\(id)")
        {
            message = format.message(renewed, pinnedAt: pinnedAt)
            let addresses = format.downloads(of: message)
            files = files.filter { $0.value.failure == nil && addresses.contains($0.key) }
            let rest = addresses.filter { files[$0] == nil }
            files.merge(try await fetch(rest)) { first, _ in first }
        }
        return (message, files)
    }

    func fetch(_ addresses: [String], limit: Int = ExportFolder.fileLimit) async throws -> Files {
        let results = try await boundedMap(addresses, concurrency: Self.concurrency) {
            try await fetch(one: $0, limit: limit)
        }
        return Files(zip(addresses, results)) { first, _ in first }
    }

    private func fetch(one address: String, limit: Int) async throws -> Files.Value {
        do {
            return .success(try await client.download(address, limit: limit, into: spool))
        } catch DiscordError.unreachable(let reason) where client.isOfDiscord(address) {
            return .failure(ExportFolder.Unusable(reason: "\(Self.outage). \(reason)", kind: Self.outage))
        } catch DiscordError.refused(_, _, let reason), DiscordError.unreachable(let reason) {
            return .failure(ExportFolder.Unusable(reason: "Discord does not give it: \(reason)"))
        }
    }
}

extension Result where Failure == ExportFolder.Unusable {
    var failure: Failure? { if case .failure(let failure) = self { failure } else { nil } }
    /// The reason, if Discord's file server has failed in a way that may pass.
    var outage: String? { failure?.kind == DiscordDownloads.outage ? failure?.reason : nil }
}

/// The downloads that are at hand.
final class DiscordMedia: MediaSource {
    var files: DiscordDownloads.Files = [:]
    private var pictures: DiscordDownloads.Files = [:]
    private let downloads: DiscordDownloads
    private let waitsOutOutages: Bool

    init(_ downloads: DiscordDownloads, waitsOutOutages: Bool = false) {
        (self.downloads, self.waitsOutOutages) = (downloads, waitsOutOutages)
    }

    func locate(_ address: String, from file: String) -> String? { (try? files[address]?.get()) == nil ? nil : address }

    func content(_ address: String, from file: String, limit: Int) async throws -> UploadedContent {
        var found = files[address] ?? pictures.removeValue(forKey: address)
        if found == nil { found = try await fetch([address], limit: limit)[address] }
        guard let content = try found?.get(), content.size <= limit else {
            throw ExportFolder.Unusable(reason: "it is too large")
        }
        return content
    }

    func prepare(_ addresses: [String]) async throws {
        pictures = [:]
        pictures = try await fetch(addresses, limit: ImageStore.limit)
    }

    /// A picture that keeps failing is left out. If Discord's default avatar fails too, it is an outage, which interrupts the move.
    private func fetch(_ addresses: [String], limit: Int) async throws -> DiscordDownloads.Files {
        var found = try await downloads.fetch(addresses, limit: limit)
        guard waitsOutOutages else { return found }
        for pause in DiscordDownloads.pauses {
            let failed = addresses.filter { found[$0]?.outage != nil }
            guard !failed.isEmpty else { break }
            try await Task.sleep(for: pause)
            found.merge(try await downloads.fetch(failed, limit: limit)) { $1 }
        }
        guard found.values.contains(where: { $0.outage != nil }) else { return found }
        let probe = downloads.client.addresses.picture("embed/avatars/0")
        if let reason = try await downloads.fetch([probe], limit: limit)[probe]?.outage {
            throw DiscordError.unreachable(reason)
        }
        return found
    }
}
