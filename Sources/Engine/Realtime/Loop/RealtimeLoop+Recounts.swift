import FluxCommands
import FluxCore
import FluxStore

/// The shell around `RecountQueue`: one query at a time for each loop.
extension RealtimeLoop {
    func recountMentions(in milliseconds: Int64 = RecountQueue.delay) {
        schedule(in: milliseconds) { [weak self] in
            guard let self else { return }
            let batch = registry.watching.recounts.take()
            guard !batch.isEmpty else { return }
            let finished = onThisLoop { [weak self] (answers: [MentionCount?]?) in
                self?.finishRecounts(batch, with: answers)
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

    /// As `RecountQueue.checkAccess`. Only people watch channels.
    func checkAccess(_ question: MentionQuestion, _ completion: @escaping (Bool?) -> Void) {
        let (services, finished) = (services, onThisLoop(completion))
        let command = GuildCommand(
            caller: Caller(userID: question.userID, isBot: false), operation: .channel(question.channelID))
        Task {
            do {
                _ = try await services.guild(question.guildID).perform(command)
                finished(true)
            } catch let error as APIError where error.status == 403 || error.status == 404 {
                finished(false)
            } catch {
                finished(nil)
            }
        }
    }

    private func finishRecounts(_ batch: [RecountQueue.Question], with answers: [MentionCount?]?) {
        askRelays(RecountQueue.heads(of: batch, in: answers)) { loop, relayed in
            loop.recountMentions(in: loop.registry.watching.recounts.finish(batch, with: answers, relayed: relayed))
        }
    }

    /// Asks the guilds' relays how far they are. Calls back on this loop, behind the events that they have passed on.
    private func askRelays(
        _ heads: RecountQueue.Heads, _ completion: @escaping (RealtimeLoop, [ChannelHead]) -> Void
    ) {
        guard !heads.isEmpty else { return completion(self, []) }
        let (services, here) = (services, index)
        let gathered = LoopConfined((remaining: heads.count, relayed: [ChannelHead](), completion: completion))
        for (key, heads) in heads {
            services.run(onLoopOf: key) { home in
                let relayed = home.relays.heads(reaching: heads, of: key)
                services.run(on: here) { loop in
                    gathered.value.relayed += relayed
                    gathered.value.remaining -= 1
                    if gathered.value.remaining == 0 { gathered.value.completion(loop, gathered.value.relayed) }
                }
            }
        }
    }
}
