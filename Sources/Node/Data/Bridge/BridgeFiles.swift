import FluxAPI
import FluxCore
import FluxFiles
import FluxStore
import NIOConcurrencyHelpers

/// Downloads the files of one channel's messages from Discord. One that fails or is slow stays a link for now, so that it holds up
/// no other message. Its message is stored among the retries, whose downloads run in the background, one message at a time.
///
/// A retry must not bring back a file that somebody has removed in Flux. So it fetches only the files for which a
/// stand-in remains: a link that the bridge put into the text, or the still image that an import left of a GIF. A link
/// preview that Flux made is no stand-in. Its stored JSON begins with `type`, and that of an imported embed never does.
/// An edit on Discord likewise brings only new files, and starts again if a file was removed during its downloads. When
/// a channel leaves the bridge, its remaining retries wait in `moved_messages` for the next move.
final class BridgeFiles: MediaSource {
    private typealias Files = DiscordDownloads.Files

    private static let timeLimit = Duration.seconds(10)
    private static let backgroundTimeLimit = Duration.seconds(3_600)

    /// Of the last `fetch`. One that may pass has a `kind`.
    private(set) var failures: [ExportFolder.Unusable] = []
    private let downloads: DiscordDownloads
    private let retries: BridgeRetries
    /// Of the message that is being stored.
    private var files: Files = [:]
    private var running: (id: MessageID, task: Task<Void, Never>, result: NIOLockedValueBox<Files?>)?
    private var nextPoll = ContinuousClock.now

    init(_ downloads: DiscordDownloads, retries: BridgeRetries) {
        (self.downloads, self.retries) = (downloads, retries)
    }

    deinit { running?.task.cancel() }

    /// Makes a message's files the ones at hand. If one fails, the retry is stored before the message is, so no crash loses it.
    func fetch(_ addresses: [String], of id: MessageID) async throws {
        let retried = running.flatMap { $0.id == id ? $0.result.withLockedValue { $0 } : nil } ?? [:]
        files = [:]
        // Each read of a message signs its links anew.
        for address in addresses { files[address] = retried.first { Self.path($0.key) == Self.path(address) }?.value }
        let rest = addresses.filter { files[$0] == nil }
        files.merge(try await downloads.fetch(rest, limit: ExportFolder.fileLimit, within: Self.timeLimit)) { $1 }
        failures = classifyFailures(among: files, of: id)
        guard !failures.isEmpty else { return }
        try await retries.add(id)
        nextPoll = .now
    }

    /// Another site may be gone for good, so its failure is final once the message is a day old.
    private func classifyFailures(among files: Files, of id: MessageID) -> [ExportFolder.Unusable] {
        let isOld = id.timestamp.adding(seconds: 86_400) < .now()
        return files.compactMap { address, file in
            guard let failure = file.failure else { return nil }
            return isOld && !downloads.client.isOfDiscord(address) ? .init(reason: failure.reason) : failure
        }
    }

    /// Frees the disk.
    func forget() { (files, failures) = ([:], []) }

    /// A message that is due. It is returned again, until `endRetry`, once its download has brought a file or a final answer.
    func nextRetry() async throws -> MessageID? {
        if let running {
            guard let found = running.result.withLockedValue({ $0 }) else { return nil }
            if classifyFailures(among: found, of: running.id).count(where: { $0.kind != nil }) < found.count {
                return running.id
            }
        }
        running = nil
        guard nextPoll <= .now else { return nil }
        let (id, isEmpty) = try await retries.takeDue()
        // A node that has lost the bridge may still add one.
        if id == nil { nextPoll = .now + .seconds(isEmpty ? 60 : 1) }
        return id
    }

    /// Starts the download of a retry. False if that has ended, or there is nothing to download.
    func startRetry(_ addresses: [String], of id: MessageID) -> Bool {
        guard running == nil, !addresses.isEmpty else { return false }
        let (result, time) = (NIOLockedValueBox<Files?>(nil), Self.backgroundTimeLimit)
        let task = Task { [downloads] in
            let files = (try? await downloads.fetch(addresses, limit: ExportFolder.fileLimit, within: time)) ?? [:]
            result.withLockedValue { $0 = files }
        }
        running = (id, task, result)
        return true
    }

    /// - Parameter isDone: if not, the message is due again later.
    func endRetry(of id: MessageID, isDone: Bool) async throws {
        running = nil
        if isDone { try await retries.remove(id) }
    }

    func locate(_ address: String, from file: String) -> String? { (try? files[address]?.get()) == nil ? nil : address }

    func content(_ address: String, from file: String, limit: Int) async throws -> UploadedContent {
        var found = files[address]
        if found == nil { found = try await downloads.fetch([address], limit: limit, within: Self.timeLimit)[address] }
        guard let content = try found?.get(), content.size <= limit else {
            throw ExportFolder.Unusable(reason: "it is too large")
        }
        return content
    }

    func prepare(_ addresses: [String]) async throws {
        let pictures = try await downloads.fetch(addresses, limit: ImageStore.limit, within: Self.timeLimit)
        files.merge(pictures) { old, _ in old }
    }

    static func path(_ address: String) -> Substring { address.prefix { $0 != "?" } }
}

extension DiscordDownloads {
    private static let mayPass = "it cannot be had now"

    fileprivate func fetch(_ addresses: [String], limit: Int, within time: Duration) async throws -> Files {
        guard !addresses.isEmpty else { return [:] }
        var found: Files = [:]
        try await withThrowingTaskGroup(of: Files?.self) { group in
            for address in addresses { group.addTask { [address: try await download(address, limit: limit)] } }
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
            found[address] = .failure(ExportFolder.Unusable(reason: "it takes too long", kind: Self.mayPass))
        }
        return found
    }

    /// A refusal is final, but for Discord's 403, which may be a block of this server's address.
    private func download(_ address: String, limit: Int) async throws -> Files.Value {
        do { return .success(try await client.download(address, limit: limit, into: spool)) } catch let error
            as DiscordError
        {
            let isFinal = error.status != nil && (error.status != 403 || !client.isOfDiscord(address))
            return .failure(ExportFolder.Unusable(reason: "\(error)", kind: isFinal ? nil : Self.mayPass))
        }
    }
}
