import FluxCore
import FluxRealtime
import FluxStore

/// The shell around production's `RecountQueue`: one query at a time.
extension ChatLoop {
    func recountMentions(in milliseconds: Int64 = RecountQueue.delay) {
        isRecounting = true
        schedule(in: milliseconds) { [unowned self] in
            let batch = registry.watching.recounts.take()
            isRecounting = !batch.isEmpty
            guard isRecounting else { return }
            world.read(for: node) {
                batch.map(\.question).map($0.count)
            } _: { [self] in
                var answers = $0
                let heads = RecountQueue.heads(of: batch, in: answers)
                if world.bug == .recountBeforeCommit {
                    for index in batch.indices { answers?[index]?.head.seq = .max }
                }
                let relayed = heads.flatMap { relays.heads(reaching: $0.value, of: $0.key) }
                for (head, _) in heads.values.joined() { recountedHeads[head.channelID] = head }
                recountMentions(in: registry.watching.recounts.finish(batch, with: answers, relayed: relayed))
            }
        }
    }
}
