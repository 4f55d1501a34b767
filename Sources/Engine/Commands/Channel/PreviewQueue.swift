import FluxCore
import NIOConcurrencyHelpers

/// A committed version of a message, whose links wait for their previews.
public struct PreviewRequest: Sendable, Equatable {
    public let channel: ChannelID
    public let message: MessageID
    public let author: UserID
    public let editedAt: Timestamp?
    public let links: [String]

    /// Nil if no link of the message gets a preview.
    package init?(_ message: Message) {
        links = message.previewedLinks
        guard !links.isEmpty else { return nil }
        (channel, self.message, author, editedAt) = (message.channelID, message.id, message.authorID, message.editedAt)
    }
}

/// The messages of this node's channels that wait for previews. Their authors take turns. Beyond the limits a message is counted,
/// and keeps its plain links.
///
/// Only a channel's owner adds a message, so a cluster fetches its links once.
public final class PreviewQueue: Sendable {
    private let state = NIOLockedValueBox(
        (
            schedule: FairSchedule<UserID, PreviewRequest>(running: (16, perOwner: 4), waiting: (1_024, perOwner: 32)),
            dropped: 0
        ))
    private let signal = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    public init() {}

    /// Yields whenever `take` may have something new. For one reader.
    public var changes: AsyncStream<Void> { signal.stream }

    package func add(_ request: PreviewRequest) {
        state.withLockedValue { if !$0.schedule.add(request, for: request.author) { $0.dropped += 1 } }
        signal.continuation.yield()
    }

    /// The requests that may start now, each of which must be finished; how many still wait; and how many were dropped since the last call.
    public func take() -> (requests: [PreviewRequest], waiting: Int, dropped: Int) {
        state.withLockedValue { state in
            var requests: [PreviewRequest] = []
            while let request = state.schedule.next() { requests.append(request) }
            defer { state.dropped = 0 }
            return (requests, state.schedule.waitingCount, state.dropped)
        }
    }

    public func finish(_ request: PreviewRequest) {
        state.withLockedValue { $0.schedule.finish(for: request.author) }
        signal.continuation.yield()
    }
}
