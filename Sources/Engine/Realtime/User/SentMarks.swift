import FluxCluster
import FluxCore

import struct NIOCore.TimeAmount

/// Tells authors' User actors how far they have read by what they sent themselves (protocol 9.2). Confined to its loop.
///
/// Of each author and channel the newest message counts and is passed on a moment later: a message costs an entry in a table
/// here, and nothing else. What waits when the node dies is lost; the author's watching sessions repeat it.
final class SentMarks {
    /// At this many they are passed on at once. No more wait for a retry.
    static let bound = 10_000
    /// A whole second's marks at once would hold up the loop's deliveries, and fill the lanes' batches.
    private static let gathering = TimeAmount.milliseconds(100)

    private struct Key: Hashable {
        var author: UserID
        var channel: ChannelID
    }

    private unowned let loop: RealtimeLoop
    private var waiting: [Key: MessageID] = [:]
    private var retries = 0

    init(loop: RealtimeLoop) { self.loop = loop }

    func note(_ mark: SentMark, by author: UserID) {
        if waiting.isEmpty {
            loop.executor.eventLoop.scheduleTask(in: Self.gathering) { [loop] in loop.sentMarks.flush() }
        }
        let key = Key(author: author, channel: mark.channelID)
        waiting[key] = max(mark.messageID, waiting[key] ?? mark.messageID)
        if waiting.count >= Self.bound { flush() }
    }

    private func flush() {
        guard !waiting.isEmpty else { return }
        for (key, messageID) in waiting { send(SentMark(channelID: key.channel, messageID: messageID), by: key.author) }
        waiting.removeAll(keepingCapacity: true)
    }

    /// Retries for about five minutes while the author's actor cannot be reached or loaded.
    private func send(_ mark: SentMark, by author: UserID, attempt: Int = 0) {
        loop.services.system.invoke(UserCalls.sent, on: .user(author), mark, replyOn: loop.index) { result in
            guard case .failure(let error) = result, APIError(error).status != 404, attempt < 8,
                let loop = RealtimeLoop.current, loop.sentMarks.retries < Self.bound
            else { return }
            loop.sentMarks.retries += 1
            loop.executor.eventLoop.scheduleTask(in: .seconds(1 << attempt)) { [weak loop] in
                loop?.sentMarks.retries -= 1
                loop?.sentMarks.send(mark, by: author, attempt: attempt + 1)
            }
        }
    }
}
