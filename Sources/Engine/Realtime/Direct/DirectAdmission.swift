import FluxCluster
import FluxCore
import FluxStore

/// Whether somebody may write to another person.
struct DirectAdmission {
    var isAdmitted: Bool
    /// Whether a guild's pause of direct messages had a part in it.
    var isDuringPause = false
    /// Whether it holds for one request only. Nobody tells a bot's conversations that its owner was blocked or locked.
    var isForOneUse = false
}

/// Cached answers on who may write in a DM (protocol 9.5). Until something changes, an answer holds.
struct DirectAdmissions {
    /// How long an answer holds during a pause. Nobody tells a conversation of its end, of a reply or of a lost friend.
    private static let pauseMilliseconds: UInt64 = 1_000

    private var answers: [UserID: (admission: DirectAdmission, learnedAt: UInt64, isUsed: Bool)] = [:]
    /// Counts the changes, so that an answer that was read before one is no answer.
    private(set) var changes: UInt64 = 0
    private var knownPauseChanges: UInt64 = 0

    /// Whether somebody may write to the other one; nil where that has to be asked.
    subscript(userID: UserID) -> Bool? { answers[userID].map { $0.admission.isAdmitted } }

    /// - Parameter changes: what it was when the question was asked.
    mutating func learn(_ admission: DirectAdmission, of userID: UserID, asOf changes: UInt64, at now: UInt64) {
        if changes == self.changes { answers[userID] = (admission, now, false) }
    }

    /// Drops the outdated answers of a conversation between these people. An answer that stays counts as used.
    mutating func expire(
        for userID: UserID, among people: [UserID], _ pauses: PauseChanges, at now: @autoclosure () -> UInt64
    ) {
        let count = pauses.count
        if count != knownPauseChanges, pauses.concern(people, after: knownPauseChanges) { forget() }
        knownPauseChanges = count
        guard let (admission, learnedAt, isUsed) = answers[userID], admission.isDuringPause || admission.isForOneUse
        else { return }
        let isOver = now() > learnedAt + Self.pauseMilliseconds || admission.isForOneUse && isUsed
        answers[userID] = isOver ? nil : (admission, learnedAt, true)
    }

    /// A person's settings, friends or guilds are other ones.
    mutating func forget() {
        answers = [:]
        changes += 1
    }
}

extension RealtimeServices {
    /// The kind of a DM's author, and the account that is checked for it. Nil if nobody is responsible for it, which is refused.
    func author(_ senderID: UserID, writingTo recipientID: UserID) async throws -> (kind: AuthorKind, id: UserID)? {
        guard let sender = try await users.user(senderID) else { return nil }
        guard sender.isBot else { return (.stranger, senderID) }
        guard try await memberships.mutualGuilds(recipientID, senderID).isEmpty else { return (.bot, senderID) }
        return try await BotOwners(database).activeOwner(of: senderID).map { (.outsideBot, $0) }
    }

    /// Whether a person lets another one write to them, as it is stored now: friends always, others as far as a guild that both are
    /// in is open to it. A guild that has paused direct messages is closed, except for a conversation in which the person has written.
    func admission(of senderID: UserID, writingTo recipientID: UserID, in channelID: ChannelID) async throws
        -> DirectAdmission
    {
        guard let author = try await author(senderID, writingTo: recipientID) else {
            return DirectAdmission(isAdmitted: false, isForOneUse: true)
        }
        let (pauses, isForOwner) = (DirectMessagePauses(database), author.id != senderID)
        let settings = UserSettings(stored: try await userSettings.find(of: recipientID))
        let paused =
            author.kind.isSubject(to: .directMessagePause)
            ? try await pauses.guildIDs(of: recipientID, pausedFor: author.id, at: .now()) : []
        func answer(_ isAdmitted: Bool) -> DirectAdmission {
            DirectAdmission(isAdmitted: isAdmitted, isDuringPause: !paused.isEmpty, isForOneUse: isForOwner)
        }
        if try await relationships.hasBlock(between: recipientID, and: senderID) { return answer(false) }
        if author.id == recipientID { return answer(true) }
        if isForOwner, try await relationships.hasBlock(between: recipientID, and: author.id) { return answer(false) }
        if isForOwner, try await !makeSkippedRequest(channelID, from: senderID, as: author.id, to: recipientID) {
            return answer(false)
        }
        guard settings.restrictsDirectMessages || !paused.isEmpty else { return answer(true) }
        if try await relationships.find(of: recipientID, with: author.id)?.kind == .friend { return answer(true) }
        let mutual = try await memberships.mutualGuilds(recipientID, author.id).map(\.guildID)
        guard settings.admits(membersOf: mutual) else { return answer(false) }
        let open = mutual.filter { !paused.contains($0) }
        if !open.isEmpty, settings.admits(membersOf: open) { return answer(true) }
        return answer(try await pauses.hasWritten(recipientID, in: channelID))
    }
}

extension ChannelActor {
    /// The conversation and the other person, if it has to be asked whether the author may write.
    private func openQuestion(about author: UserID) -> (direct: DirectConversation, recipient: UserID)? {
        guard let direct = conversation as? DirectConversation else { return nil }
        direct.admissions.expire(
            for: author, among: direct.value.recipients, services.pauseChanges, at: services.clock.milliseconds)
        guard direct.admissions[author] == nil, let recipient = direct.peer(of: author) else { return nil }
        return (direct, recipient)
    }

    /// Keeps a send until it is known whether its author may write here. Their later ones stay behind it.
    /// - Returns: false if that is known.
    func waitForAdmission(_ send: PendingSend) -> Bool {
        let author = send.caller.userID
        guard let (direct, recipient) = openQuestion(about: author) else { return false }
        waitingSends[author] = []
        Task { await self.admit(send, writingTo: recipient, asOf: direct.admissions.changes) }
        return true
    }

    private func admit(_ send: PendingSend, writingTo recipient: UserID, asOf changes: UInt64) async {
        let author = send.caller.userID
        let answer = try? await services.admission(of: author, writingTo: recipient, in: channelID)
        let followers = waitingSends.removeValue(forKey: author) ?? []
        if let answer {
            (conversation as? DirectConversation)?.admissions
                .learn(answer, of: author, asOf: changes, at: services.clock.milliseconds)
            accept(send)
        } else {
            send.answer(.failure(APIError.notCommitted))
        }
        for follower in followers { accept(follower) }
    }

    /// Refuses who may not write here, for changes that need no order among sends, such as edits, reactions and pins.
    func requireAdmission(of author: UserID) async throws {
        while let (direct, recipient) = openQuestion(about: author) {
            let changes = direct.admissions.changes
            guard let answer = try? await services.admission(of: author, writingTo: recipient, in: channelID) else {
                throw APIError.notCommitted
            }
            guard !isOver else { throw SlotLoss.notBegun }
            direct.admissions.learn(answer, of: author, asOf: changes, at: services.clock.milliseconds)
        }
        try conversation.checkMaySend(author)
    }

    /// Who may write here may be others than before.
    func admissionsChanged() { (conversation as? DirectConversation)?.admissions.forget() }
}

extension UserActor {
    /// Whom the user lets write to them, or who lets the user, may be others than before: the conversations that are in use ask again.
    /// That is in force when this returns.
    func tellConversationsOfAdmissions() async {
        // From the store, because a conversation that somebody else has begun may not have come here yet. Where it cannot be asked, those
        // that are known here are told.
        let stored = try? await services.directMessages.all(of: userID)
        await tellConversationsOfAdmissions(stored ?? Array(directs.values))
    }

    func tellConversationsOfAdmissions(_ channels: [Channel]) async {
        let system = services.system
        let addresses = channels.filter { $0.kind == .directMessage }
            .map { ChannelLocation(guildID: nil).address(of: $0.id) }
        await withTaskGroup(of: Void.self) { group in
            for (index, address) in addresses.enumerated() {
                if index >= DirectMessages.pageLimit { await group.next() }
                // One that nobody uses asks when it is woken.
                group.addTask { _ = try? await system.invoke(ChannelCalls.admissionsChanged, on: address, Nothing()) }
            }
        }
    }
}
