import FluxCluster
import FluxCommands
import FluxCore

/// The calls of the message path by number. A number never changes its meaning.
///
/// A read of history or pins may have the body `{"ids":true}`. If its messages exceed 1 MiB, the reply then has status
/// 206 and an id in place of each message.
///
/// Call 6 reads the newest page, from cluster version 0.7 on. It carries the version of the caller's copy, or 0, and
/// the command as a record. Its reply has the page's version, or 0 for a page that must not be kept, and then the page
/// unless the caller has it.
enum ChannelCalls {
    /// Sends a message; answered when it is durable. Who sends several without waiting sees them in that order.
    static let send = ActorCall<ChannelActor, SendRequest, Sent>(number: 1, keepsOrder: true)
    /// `ChannelActor.perform` for callers on a loop.
    static let perform = ActorCall<ChannelActor, FuncArgument<ChannelCommand>, CommandReply>(number: 45)
    /// A read of the newest page that leaves out the bytes which the caller holds. Nodes of 0.6 do not know it.
    static let page = ActorCall<ChannelActor, PageRequest, PageReply>(number: 6, isIdempotent: true)
    /// Takes one use of a limit that a request over REST falls under.
    static let budget = ActorCall<ChannelActor, BudgetRequest, BudgetReply>(number: 3)
    /// Two recipients of a DM may have blocked one another. It is answered once a block has ended their call.
    static let relationshipsChanged = ActorCall<ChannelActor, Nothing, Nothing>(number: 2, isIdempotent: true)
    /// Asks for the entries of a conversation's log after the last one that a recipient was shown.
    static let missed = ActorCall<ChannelActor, DirectLogRequest, DirectCorrection>(number: 4, isIdempotent: true)

    /// Tells the actor system what each call does.
    static func register(in system: ClusterActorSystem) {
        system.register(send) { channel, request, respond in
            let lease = channel.lease
            channel.enqueue(
                PendingSend(
                    caller: request.caller, body: request.body, attachments: [], enforcesNonce: true,
                    countsAgainstLimit: true,
                    answer: { result in
                        switch result {
                        case .success(let message):
                            respond(
                                Sent(
                                    id: message.id, sequence: message.seq, epoch: message.epoch, sentAt: message.sentAt)
                            )
                        case .failure(let error): lease.fail(respond, with: error)
                        }
                    }))
        }
        system.register(perform) { channel, command, respond in channel.receive(command.value, respond) }
        system.register(page) { channel, request, respond in channel.receive(request, respond) }
        system.register(budget) { channel, request, respond in
            respond(BudgetReply(channel.takeBudget(request)))
        }
        system.register(relationshipsChanged) { channel, _, respond in
            Task {
                do { try await channel.endCallIfBlocked() } catch { return respond.refuse(APIError.notCommitted) }
                respond(Nothing())
            }
        }
        system.register(missed) { channel, question, respond in channel.missed(question, respond) }
        system.register("perform", number: perform.number) { (channel: ChannelActor, arguments) in
            try await channel.perform(arguments.next())
        }
        system.register(void: "purgeAuthors", number: 48) { (channel: ChannelActor, arguments) in
            try await channel.purgeAuthors(
                arguments.next(), since: arguments.next(), until: arguments.next(), keeping: arguments.next())
        }
        system.register(void: "wake", number: 47) { (channel: ChannelActor, _) in
            try await channel.wake()
        }
    }
}
