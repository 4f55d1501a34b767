import FluxCommands
import FluxCore
import FluxOutgoing
import Logging
import Metrics

/// Link previews of the messages that this node has committed (docs/api/previews.md). They wait in memory, so the messages of a
/// node that stops keep their plain links.
public struct PreviewFeature: Feature {
    public let tag = "Messages"
    public var routes: [Route] { return [] }

    private let services: Services
    private let queue: PreviewQueue
    private let cache: PreviewCache

    public init(
        services: Services, queue: PreviewQueue, outgoing: OutgoingHTTP, userAgent: String, logger: Logger
    ) {
        self.services = services
        self.queue = queue
        cache = PreviewCache(LinkFetcher(outgoing: outgoing, userAgent: userAgent, services: services), logger: logger)
    }

    public var jobs: [Job] { [Job("previews.fetch") { await run() }] }

    private func run() async {
        // Prometheus misses the first growth of a series that did not begin at 0.
        count("dropped", 0)
        await withDiscardingTaskGroup { group in
            for await _ in queue.changes {
                let (requests, waiting, dropped) = queue.take()
                Gauge(label: "flux_preview_queue_messages").record(waiting)
                count("dropped", dropped)
                for request in requests {
                    group.addTask {
                        await show(request)
                        queue.finish(request)
                    }
                }
            }
        }
    }

    private func show(_ request: PreviewRequest) async {
        do {
            let embeds = try await boundedMap(request.links, concurrency: request.links.count) { link -> JSON? in
                guard let address = WebAddress(link) else { return .none }
                return await cache.preview(of: address)?.embed(of: link)
            }.compactMap(\.self)
            if !embeds.isEmpty {
                let operation = ChannelOperation.showPreviews(
                    request.message, editedAt: request.editedAt, links: request.links)
                _ = try await services.owners.perform(
                    ChannelCommand(caller: .nobody, operation: operation, body: .array(embeds)), on: request.channel)
            }
            count("done")
        } catch let error as APIError where error.status < 500 {
            // The message is gone, or its author has lost the right.
            count("done")
        } catch {
            count("failed")
        }
    }

    private func count(_ outcome: String, _ number: Int = 1) {
        Counter(label: "flux_preview_messages_total", dimensions: [("outcome", outcome)]).increment(by: number)
    }
}
