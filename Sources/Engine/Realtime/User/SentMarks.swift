import FluxCluster
import FluxCore

import struct NIOCore.TimeAmount

/// Tells authors' User actors how far they have read by what they sent themselves (protocol 9.2). Confined to its loop.
///
/// Of each author and channel the newest message counts and is passed on a moment later: a message costs an entry in a table
/// here, and nothing else. If the node dies, the author's watching sessions and the guild's next owner repeat what waited.
final class SentMarks {
    /// At this many they are passed on at once. No more wait for a retry.
    static let bound = 10_000
    /// A whole second's marks at once would hold up the loop's deliveries.
    private static let gathering = TimeAmount.milliseconds(100)

    private struct Key: Hashable {
        var author: UserID
        var channel: ChannelID
    }

    private unowned let loop: RealtimeLoop
    private var waiting: [Key: SentMark] = [:]
    /// Those that wait for a retry.
    private var failed: [Key: SentMark] = [:]

    init(loop: RealtimeLoop) { self.loop = loop }

    func note(_ mark: SentMark, by author: UserID) {
        if waiting.isEmpty {
            loop.executor.eventLoop.scheduleTask(in: Self.gathering) { [loop] in loop.sentMarks.flush() }
        }
        let key = Key(author: author, channel: mark.channelID)
        if mark.messageID >= waiting[key]?.messageID ?? mark.messageID { waiting[key] = mark }
        if waiting.count >= Self.bound { flush() }
    }

    private func flush() {
        guard !waiting.isEmpty else { return }
        for (key, mark) in waiting { send(mark, key) }
        waiting.removeAll(keepingCapacity: true)
    }

    /// Retries for as long as the author's actor cannot be reached or loaded.
    private func send(_ mark: SentMark, _ key: Key, backoff seconds: Int64 = 1) {
        loop.services.system.invoke(UserCalls.sent, on: .user(key.author), mark, replyOn: loop.index) { result in
            guard case .failure(let error) = result, APIError(error).status != 404 else { return }
            RealtimeLoop.current?.sentMarks.retry(mark, key, after: seconds)
        }
    }

    private func retry(_ mark: SentMark, _ key: Key, after seconds: Int64) {
        if let earlier = failed[key] {
            if mark.messageID > earlier.messageID { failed[key] = mark }
        } else if failed.count < Self.bound {
            failed[key] = mark
            loop.executor.eventLoop.scheduleTask(in: .seconds(seconds)) { [weak loop] in
                guard let marks = loop?.sentMarks, let newest = marks.failed.removeValue(forKey: key) else { return }
                marks.send(newest, key, backoff: min(2 * seconds, 30))
            }
        }
    }
}
