import FluxAPI
import FluxCore
import NIOConcurrencyHelpers

/// Downloads the files of one channel's messages from Discord. One that fails or is slow stays a link for now, so that it holds up
/// no other message, and is downloaded again in the background.
final class BridgeFiles: MediaSource {
    private typealias Files = DiscordDownloads.Files

    private struct Retry {
        let addresses: [String]
        let count: Int
        let due: ContinuousClock.Instant
    }

    private static let timeLimit = Duration.seconds(10)
    /// For files that get no second attempt.
    private static let longTimeLimit = Duration.seconds(60)
    private static let pauses: [Duration] = [.seconds(10), .seconds(120), .seconds(900)]
    /// Messages that wait for files. Further ones keep their links.
    private static let retryLimit = 1_000

    private let downloads: DiscordDownloads
    /// Of the message that is being stored.
    private var files: Files = [:]
    private var retries: [MessageID: Retry] = [:]
    private var running: (id: MessageID, count: Int, task: Task<Void, Never>, result: NIOLockedValueBox<Files?>)?

    init(_ downloads: DiscordDownloads) { self.downloads = downloads }

    deinit { running?.task.cancel() }

    /// Makes a message's files the ones at hand, and returns whether all are.
    /// - Parameter mayRetry: false for a forward, which no edit changes.
    func fetch(_ addresses: [String], of id: MessageID, mayRetry: Bool) async throws -> Bool {
        let retried = running.flatMap { $0.id == id ? $0.result.withLockedValue { $0 } : nil } ?? [:]
        files = [:]
        // Each read of a message signs its links anew.
        for address in addresses { files[address] = retried.first { Self.path($0.key) == Self.path(address) }?.value }
        let rest = addresses.filter { files[$0] == nil }
        let limit = mayRetry ? Self.timeLimit : Self.longTimeLimit
        files.merge(try await fetch(rest, limit: ExportFolder.fileLimit, within: limit)) { $1 }
        guard files.values.contains(where: { $0.failure != nil }) else { return true }
        let count = retries[id]?.count ?? 0
        let isRetried = mayRetry && count < Self.pauses.count && retries.count < Self.retryLimit
        retries[id] = isRetried ? Retry(addresses: addresses, count: count + 1, due: .now + Self.pauses[count]) : nil
        return false
    }

    /// Frees the disk.
    func forget() { files = [:] }

    func willRetry(_ id: MessageID) -> Bool { retries[id] != nil }

    /// Starts a retry that is due, one at a time. Returns its message once it has ended, until `endRetry`.
    func retry() -> MessageID? {
        if let running { return running.result.withLockedValue { $0 == nil } ? nil : running.id }
        guard let (id, retry) = retries.first(where: { $0.value.due <= .now }) else { return nil }
        let result = NIOLockedValueBox<Files?>(nil)
        let task = Task { [downloads, addresses = retry.addresses] in
            let files = (try? await downloads.fetch(addresses)) ?? [:]
            result.withLockedValue { $0 = files }
        }
        running = (id, retry.count, task, result)
        return nil
    }

    func endRetry() {
        if let running, retries[running.id]?.count == running.count { retries[running.id] = nil }
        running = nil
    }

    func name(of file: String) -> String { file }

    func locate(_ address: String, from file: String) -> String? { (try? files[address]?.get()) == nil ? nil : address }

    func content(_ address: String, from file: String, limit: Int) async throws -> UploadedContent {
        var found = files[address]
        if found == nil { found = try await fetch([address], limit: limit, within: Self.timeLimit)[address] }
        guard let content = try found?.get(), content.size <= limit else {
            throw ExportFolder.Unusable(reason: "it is too large")
        }
        return content
    }

    func prepare(_ addresses: [String]) async throws {
        files.merge(try await fetch(addresses, limit: ImageStore.limit, within: Self.timeLimit)) { old, _ in old }
    }

    private func fetch(_ addresses: [String], limit: Int, within time: Duration) async throws -> Files {
        guard !addresses.isEmpty else { return [:] }
        let downloads = downloads
        var found: Files = [:]
        try await withThrowingTaskGroup(of: Files?.self) { group in
            for address in addresses { group.addTask { try await downloads.fetch([address], limit: limit) } }
            group.addTask {
                try await Task.sleep(for: time)
                return nil
            }
            for _ in addresses {
                guard case let done?? = try await group.next() else { break }
                found.merge(done) { $1 }
            }
            group.cancelAll()
        }
        for address in addresses where found[address] == nil {
            found[address] = .failure(ExportFolder.Unusable(reason: "it takes too long"))
        }
        return found
    }

    private static func path(_ address: String) -> Substring { address.prefix { $0 != "?" } }
}
