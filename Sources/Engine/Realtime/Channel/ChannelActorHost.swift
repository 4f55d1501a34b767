import Distributed
import FluxCluster
import FluxCore
import FluxStore

/// Production's host for a `ChannelWriter`. Confined to the channel's loop. A send that commits never goes through `actor`.
final class ChannelActorHost: ChannelHost {
    weak var actor: ChannelActor?
    private let body: ChannelEventBody
    private let slot: Slot
    private let conversation: any Conversation
    private lazy var home = conversation as? GuildHome
    private let loop: RealtimeLoop

    init(body: ChannelEventBody, slot: Slot, conversation: any Conversation, loop: RealtimeLoop) {
        self.body = body
        self.slot = slot
        self.conversation = conversation
        self.loop = loop
    }

    private var services: RealtimeServices { loop.services }

    func commit(_ change: Change, epoch: Epoch, _ completion: @escaping (LaneOutcome.Result) -> Void) throws(StoreError)
    {
        try loop.commit(change, slot: slot, epoch: epoch, completion: completion)
    }

    func whenLaneHasRoom(_ retry: @escaping () -> Void) {
        let again: () -> Void = { [weak self] in self?.whenLaneHasRoom(retry) }
        if !loop.waitForLane(of: slot, proceed: retry, giveUp: again) { schedule(in: 1_000, again) }
    }

    func schedule(in milliseconds: Int64, _ work: @escaping () -> Void) { loop.schedule(in: milliseconds, work) }

    func publish(
        _ kind: EventKind, body: [UInt8], _ head: ChannelHead, about id: MessageID?, mentioned: Mentioned?,
        lastMessageID: MessageID?
    ) {
        services.measurements.bodyEncoded()
        conversation.advanced(
            head.channelID, lastMessageID: lastMessageID, lastSequence: head.sequence, epoch: head.epoch)
        conversation.publish(
            kind, body: body, in: head.channelID, LogMark(sequence: head.sequence, messageID: id, mentioned: mentioned))
    }

    func movesMark(_ message: Message) -> Bool {
        message.acksForAuthor && conversation.participant(message.authorID)?.user.isBot == false
    }

    func settled(_ sequence: SequenceNumber, in id: ChannelID) { home?.state?.mentionChanges.settled(sequence, in: id) }

    func committed(_ message: Message, movesMark: Bool) {
        services.measurements.becameFinal(message.id, at: services.clock.wallMilliseconds)
        if movesMark { loop.tellAuthor(of: message) }
        services.settings.previews?.note(message, in: conversation)
    }

    func failed(_ message: Message) {
        // It was never sent, so its author need not wait for the next one.
        actor?.assumeIsolated { $0.slowmode.forget(message.authorID) }
    }

    func read(_ id: MessageID, _ completion: @escaping (Message?) -> Void) {
        let completion = LoopConfined(completion)
        actor?.assumeIsolated { $0.read(id, completion) }
    }

    func member(_ id: UserID) -> [UInt8]? { conversation.memberWithUser(id) }

    func deleteBody(_ id: MessageID, sequence: SequenceNumber) -> [UInt8] { body.messageDelete(id, sequence: sequence) }

    func reactionBody(_ change: ReactionChange, authorID: UserID?, sequence: SequenceNumber) -> [UInt8] {
        body.reaction(
            change.emoji, of: change.userID, on: change.messageID, authorID: change.isAdded ? authorID : nil,
            member: change.isAdded ? member(change.userID) : nil, sequence: sequence)
    }

    func loadUpdateBody(of message: Message, _ completion: @escaping (MakeBody?) -> Void) {
        let completion = LoopConfined(completion)
        actor?.assumeIsolated { $0.loadUpdateBody(of: message, completion) }
    }
}

/// The host's reads. Their tasks are isolated to the actor, so they complete on its loop.
extension ChannelActor {
    fileprivate func read(_ id: MessageID, _ completion: LoopConfined<(Message?) -> Void>) {
        Task {
            let stored = try? await self.services.messages.stored(id, in: self.channelID, guildID: self.state.guildID)
            completion.value(stored?.message)
        }
    }

    fileprivate func loadUpdateBody(of message: Message, _ completion: LoopConfined<(ChannelHost.MakeBody?) -> Void>) {
        Task {
            let author = try? await self.author(of: message)
            let referenced = await self.referencedBody(of: message)
            let renewed = await self.renewingUsers(of: message)
            guard let author else { return completion.value(nil) }
            completion.value { self.updateBody(of: renewed, by: author, referenced: referenced, sequence: $0) }
        }
    }
}
