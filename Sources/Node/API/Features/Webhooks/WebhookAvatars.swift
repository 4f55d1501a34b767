import FluxCore
import FluxOutgoing
import FluxStore

/// Copies the pictures that messages name in `avatar_url`, so that readers' browsers call no foreign host.
///
/// A picture that cannot be had never costs the message: an alert matters more than its icon.
actor WebhookAvatars {
    private struct Key: Hashable {
        let address: String
        let channel: ChannelID
    }

    private enum Copy {
        /// The hash of the channel's copy; nil if there can be none.
        case known(String?)
        case downloaded([UInt8])
    }

    /// Messages beyond this many running downloads go without their picture.
    private static let downloadsAtOnce = 32
    /// Failures are remembered too, so that a dead host does not delay every message.
    private static let lifetime = Duration.seconds(600)
    private static let timeLimit = Duration.seconds(3)
    private static let sizeLimit = 2 << 20

    private let outgoing: OutgoingHTTP
    private let services: Services
    private let webhooks: Webhooks
    private var cache = GenerationCache<Key, String?>(generationLimit: 2_048)
    private let downloads = SharedLoads<Key, [UInt8]?>()

    init(outgoing: OutgoingHTTP, services: Services, webhooks: Webhooks) {
        self.outgoing = outgoing
        self.services = services
        self.webhooks = webhooks
    }

    /// Sends a message with the hash of the stored copy; with nil if the address is not public, does not answer in time or has no
    /// picture. The channel keeps the copy unless the message is refused.
    nonisolated func withCopy(
        of address: String?, in channel: ChannelID, send: (String?) async throws -> APIResponse
    ) async throws -> APIResponse {
        guard let address else { return try await send(nil) }
        let key = Key(address: address, channel: channel)
        switch await copy(key) {
        case .known(let hash): return try await send(hash)
        case .downloaded(let bytes):
            guard let hash = try? await services.images.keep(bytes, field: "avatar_url") else {
                await remember(nil, for: key)
                return try await send(nil)
            }
            do {
                let response = try await send(hash)
                await keep(hash, for: key)
                return response
            } catch {
                if (error as? APIError)?.isCertain != true { await keep(hash, for: key) }
                throw error
            }
        }
    }

    private func copy(_ key: Key) async -> Copy {
        if let known = cache.find(key) { return .known(known) }
        guard downloads.running[key] != nil || downloads.running.count < Self.downloadsAtOnce else {
            return .known(nil)
        }
        let bytes = await downloads.task(for: key, on: self) { try? await self.download(key.address) }.value
        if bytes == nil { remember(nil, for: key) }
        return bytes.map(Copy.downloaded) ?? .known(nil)
    }

    /// If this fails, the next message tries again.
    private func keep(_ hash: String, for key: Key) async {
        if (try? await webhooks.keepPicture(hash, in: key.channel)) != nil { remember(hash, for: key) }
    }

    private func remember(_ hash: String?, for key: Key) { cache.insert(hash, for: key, lifetime: Self.lifetime) }

    private func download(_ url: String) async throws -> [UInt8]? {
        guard let address = WebAddress(url) else { return nil }
        if let own = try await OwnFile.picture(at: address, services) {
            let bytes = try await own.start(beyond: Self.sizeLimit)
            return bytes.count <= Self.sizeLimit ? bytes : nil
        }
        return try await outgoing.download(address, timeLimit: Self.timeLimit) { _ in .whole(atMost: Self.sizeLimit) }
            .body
    }
}
