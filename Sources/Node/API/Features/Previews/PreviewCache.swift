import FluxCore
import FluxOutgoing
import Logging
import Metrics

/// Remembers what links lead to, and fetches a link once however many messages ask for it at a time.
actor PreviewCache {
    private static let lifetime = Duration.seconds(1_800)
    /// A failure is remembered too, so that a dead host does not cost each message a connection.
    private static let failureLifetime = Duration.seconds(60)

    private let fetcher: LinkFetcher
    private let logger: Logger
    private var cache = GenerationCache<String, LinkPreview?>(generationLimit: 1_024)
    /// Bounded by the callers: `PreviewQueue` limits the messages that run, and a message its links.
    private let fetches = SharedLoads<String, LinkPreview?>()

    init(_ fetcher: LinkFetcher, logger: Logger) {
        self.fetcher = fetcher
        self.logger = logger
    }

    /// Nil if the link gets none. Cancelling ends the fetch for all who wait: only the node's stop does that.
    func preview(of link: WebAddress) async -> LinkPreview? {
        let key = link.url
        if let known = cache.find(key) {
            count("cached")
            return known
        }
        if fetches.running[key] != nil { count("cached") }
        let running = fetches.task(for: key, on: self) { [self] in
            let preview = await fetch(link)
            cache.insert(preview, for: key, lifetime: preview == nil ? Self.failureLifetime : Self.lifetime)
            return preview
        }
        return await withTaskCancellationHandler {
            await running.value
        } onCancel: {
            running.cancel()
        }
    }

    private func fetch(_ link: WebAddress) async -> LinkPreview? {
        do {
            let preview = try await fetcher.preview(of: link)
            count(preview == nil ? "empty" : "found")
            return preview
        } catch {
            // The path may be a secret.
            logger.debug("no link preview", metadata: ["host": "\(link.host)", "error": "\(error)"])
            switch error as? OutgoingError {
            case .privateAddress: count("private")
            case .timedOut: count("timeout")
            default: count("failed")
            }
            return nil
        }
    }

    private func count(_ outcome: String) {
        Counter(label: "flux_preview_links_total", dimensions: [("outcome", outcome)]).increment()
    }
}
