import FluxStore

/// The shell around `RecountQueue`: one query at a time for each loop.
extension RealtimeLoop {
    func recountMentions(in milliseconds: Int64 = RecountQueue.delay) {
        schedule(in: milliseconds) { [weak self] in
            guard let self else { return }
            let batch = registry.watching.recounts.take()
            guard !batch.isEmpty else { return }
            let finished = onThisLoop { [weak self] (answers: [MentionCount?]?) in
                guard let self else { return }
                recountMentions(in: registry.watching.recounts.finish(batch, with: answers))
            }
            let (readStates, questions, logger) = (services.readStates, batch.map(\.question), services.logger)
            Task {
                do { finished(try await readStates.count(questions)) } catch {
                    logger.warning("mentions could not be counted: \(error)")
                    finished(nil)
                }
            }
        }
    }
}
