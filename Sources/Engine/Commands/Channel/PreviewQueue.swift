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

/// Decides which request is next: the oldest of an author who is below their limit. So one author's slow links leave room for others.
struct PreviewSchedule {
    static let waitingLimit = (all: 1_024, author: 32)
    static let runningLimit = (all: 16, author: 4)

    private(set) var waiting: [PreviewRequest] = []
    /// The author of each running request.
    private var running: [UserID] = []

    /// - Returns: false, without effect, at a limit.
    mutating func add(_ request: PreviewRequest) -> Bool {
        guard waiting.count < Self.waitingLimit.all,
            waiting.count(where: { $0.author == request.author }) < Self.waitingLimit.author
        else { return false }
        waiting.append(request)
        return true
    }

    /// The request counts as running until `finish`.
    mutating func next() -> PreviewRequest? {
        guard running.count < Self.runningLimit.all else { return nil }
        let index = waiting.firstIndex { request in running.count { $0 == request.author } < Self.runningLimit.author }
        guard let index else { return nil }
        running.append(waiting[index].author)
        return waiting.remove(at: index)
    }

    mutating func finish(_ request: PreviewRequest) {
        if let index = running.firstIndex(of: request.author) { running.remove(at: index) }
    }
}

/// The messages of this node's channels that wait for previews. Beyond the limits of `PreviewSchedule` a message is counted, and
/// keeps its plain links.
///
/// Only a channel's owner adds a message, so a cluster fetches its links once.
public final class PreviewQueue: Sendable {
    private let state = NIOLockedValueBox((schedule: PreviewSchedule(), dropped: 0))
    private let signal = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    public init() {}

    /// Yields whenever `take` may have something new. For one reader.
    public var changes: AsyncStream<Void> { signal.stream }

    package func add(_ request: PreviewRequest) {
        state.withLockedValue { if !$0.schedule.add(request) { $0.dropped += 1 } }
        signal.continuation.yield()
    }

    /// The requests that may start now, each of which must be finished; how many still wait; and how many were dropped since the last call.
    public func take() -> (requests: [PreviewRequest], waiting: Int, dropped: Int) {
        state.withLockedValue { state in
            var requests: [PreviewRequest] = []
            while let request = state.schedule.next() { requests.append(request) }
            defer { state.dropped = 0 }
            return (requests, state.schedule.waiting.count, state.dropped)
        }
    }

    public func finish(_ request: PreviewRequest) {
        state.withLockedValue { $0.schedule.finish(request) }
        signal.continuation.yield()
    }
}
