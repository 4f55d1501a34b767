import FluxCore
import FluxStore

/// Copies the pictures that messages name in `avatar_url`, so that readers' browsers call no foreign host.
///
/// A picture that cannot be had never costs the message: an alert matters more than its icon.
actor WebhookAvatars {
    private struct Key: Hashable {
        let address: String
        let channel: ChannelID
    }

    /// The cache is emptied at this size.
    private static let capacity = 4096
    /// Messages beyond this many running downloads go without their picture.
    private static let downloadsAtOnce = 32
    /// Failures are remembered too, so that a dead host does not delay every message.
    private static let lifetime = Duration.seconds(600)
    private static let timeLimit = Duration.seconds(3)
    private static let sizeLimit = 2 << 20
    private static let redirects = 2

    private let outgoing: OutgoingHTTP
    private let images: ImageStore
    private let webhooks: Webhooks
    private var cache: [Key: (hash: Task<String?, Never>, until: ContinuousClock.Instant)] = [:]
    private var downloads = 0

    init(outgoing: OutgoingHTTP, images: ImageStore, webhooks: Webhooks) {
        self.outgoing = outgoing
        self.images = images
        self.webhooks = webhooks
    }

    /// The hash of the stored copy; nil if the address is not public, does not answer in time or has no picture.
    func hash(of address: String, in channel: ChannelID) async -> String? {
        let key = Key(address: address, channel: channel)
        if let known = cache[key], known.until > .now { return await known.hash.value }
        guard downloads < Self.downloadsAtOnce else { return nil }
        if cache.count >= Self.capacity { cache = [:] }
        downloads += 1
        defer { downloads -= 1 }
        let copying = Task { try? await copy(key) }
        cache[key] = (copying, .now + Self.lifetime)
        return await copying.value
    }

    private func copy(_ key: Key) async throws -> String? {
        guard let bytes = try await download(key.address) else { return nil }
        let hash = try await images.keep(bytes, field: "avatar_url")
        try await webhooks.keepPicture(hash, in: key.channel)
        return hash
    }

    /// Each redirect is a request of its own, so each passes the guard against private addresses.
    private func download(_ first: String) async throws -> [UInt8]? {
        let deadline = ContinuousClock.now + Self.timeLimit
        var next = first
        for _ in 0...Self.redirects {
            guard let address = WebAddress(next), deadline > .now else { return nil }
            let response = try await outgoing.send(
                OutgoingRequest(.GET, address, chosenBy: .user, timeLimit: deadline - .now, sizeLimit: Self.sizeLimit))
            guard (300..<400).contains(response.status), let location = response.headers.first(name: "Location") else {
                return response.status == 200 ? response.body : nil
            }
            next = location.hasPrefix("/") ? address.origin + location : location
        }
        return nil
    }
}
