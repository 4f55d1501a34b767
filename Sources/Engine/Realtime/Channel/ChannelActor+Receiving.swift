import Distributed
import FluxCluster
import FluxCommands
import FluxCore

/// The entrance for commands that come as an `ActorCall`. The frequent ones get a task only if they have to wait for something unusual.
extension ChannelActor {
    func receive(_ command: ChannelCommand, _ respond: Responder<CommandReply>) {
        if case .send(let attachments) = command.operation { return receive(send: command, attachments, respond) }
        if case .history(let page, let limit) = command.operation, page != .newest,
            beginOlderPage(page, limit: limit, command, respond)
        {
            return
        }
        if let reply = replyAtHand(to: command) { return respond(reply) }
        answer(respond) { try await $0.perform(command) }
    }

    func receive(_ request: PageRequest, _ respond: Responder<PageReply>) {
        if let reply = replyAtHand(to: request.command) { return respond(versioned(reply, held: request.held)) }
        answer(respond) { $0.versioned(try await $0.perform(request.command), held: request.held) }
    }

    /// The read has been decided as any other. Only then are its bytes compared with the caller's.
    private func versioned(_ reply: CommandReply, held: UInt64) -> PageReply {
        guard let version = state.cache.version(of: reply.body) else { return PageReply(version: 0, reply) }
        return PageReply(version: version, version == held ? nil : reply)
    }

    /// A refusal is left to `perform`, which comes to the same one.
    private func replyAtHand(to command: ChannelCommand) -> CommandReply? {
        guard !isOver else { return nil }
        return switch command.operation {
        case .history(.newest, let limit) where lease.isHeld: try? newestPageAtHand(limit: limit, command)
        case .typing where !isDirect && lease.isHeld: try? showTyping(command)
        default: nil
        }
    }

    private func receive(send command: ChannelCommand, _ files: [Attachment], _ respond: Responder<CommandReply>) {
        let (lease, reader, mesh, home) = (lease, command.caller.userID, services.mesh, loop.index)
        enqueue(
            PendingSend(command, attachments: files) { result in
                switch result {
                case .failure(let error): lease.fail(respond, with: error)
                // The writer may be in the middle of a change.
                case .success(let message):
                    mesh.post(to: home) { self.assumeIsolated { $0.answer(respond, with: message, for: reader) } }
                }
            })
    }

    private func answer(_ respond: Responder<CommandReply>, with message: Message, for reader: UserID) {
        if let body = renderedAtHand(message) { return respond(CommandReply(status: 200, body: body)) }
        answer(respond) { CommandReply(status: 200, body: try await $0.render(message, for: reader)) }
    }

    /// A message that looks the same to everybody, if all its people are in memory.
    private func renderedAtHand(_ message: Message) -> [UInt8]? {
        guard message.reference == nil, message.poll == nil, !message.isCopy, reacted([message]).isEmpty else {
            return nil
        }
        var people: [UserID: User] = [:]
        for id in [message].accounts {
            guard let user = services.users.cached(id) ?? conversation.participant(id)?.user else { return nil }
            people[id] = user
        }
        return message.encoded(with: people, mediaBase: services.settings.mediaBase)
    }

    func answer<Reply: WireCodable>(
        _ respond: Responder<Reply>, _ work: @escaping @Sendable (isolated ChannelActor) async throws -> Reply
    ) {
        Task(executorPreference: loop.executor) {
            do { respond(try await work(self)) } catch { respond.fail(error) }
        }
    }
}
