import FluxRealtime
import FluxStore

/// The shell around production's `RecountQueue`: one query at a time.
extension ChatNode {
    func recountMentions(in milliseconds: Int64 = RecountQueue.delay) {
        isRecounting = true
        schedule(in: milliseconds) { [unowned self] in
            let batch = registry.watching.recounts.take()
            isRecounting = !batch.isEmpty
            guard isRecounting else { return }
            world.read(for: self) {
                batch.map(\.question).map($0.count)
            } _: { [self] in
                var answers = $0
                if world.bug == .recountBeforeCommit {
                    for index in batch.indices { answers?[index]?.head.seq = .max }
                }
                recountMentions(in: registry.watching.recounts.finish(batch, with: answers))
            }
        }
    }
}
