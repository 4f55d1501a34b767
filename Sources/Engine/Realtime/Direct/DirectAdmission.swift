import FluxCluster
import FluxCore
import FluxStore

/// Cached answers on who may write in a DM (protocol 9.5). Until something changes, an answer holds.
struct DirectAdmissions {
    private var answers: [UserID: Bool] = [:]
    /// Counts the changes, so that an answer that was read before one is no answer.
    private(set) var changes: UInt64 = 0

    /// Whether somebody may write to the other one; nil where that has to be asked.
    subscript(userID: UserID) -> Bool? { answers[userID] }

    /// - Parameter changes: what it was when the question was asked.
    mutating func learn(_ isAdmitted: Bool, of userID: UserID, asOf changes: UInt64) {
        if changes == self.changes { answers[userID] = isAdmitted }
    }

    /// A person's settings, friends or guilds are other ones.
    mutating func forget() {
        answers = [:]
        changes += 1
    }
}

extension RealtimeServices {
    /// Whether a person lets another one write to them, as it is stored now: friends always, others as far as a guild that both are
    /// in is open to it.
    func admits(_ senderID: UserID, writingTo recipientID: UserID) async throws(StoreError) -> Bool {
        let settings = UserSettings(stored: try await userSettings.find(of: recipientID))
        guard settings.restrictsDirectMessages else { return true }
        if try await relationships.find(of: recipientID, with: senderID)?.kind == .friend { return true }
        return settings.admits(membersOf: try await memberships.mutualGuilds(recipientID, senderID).map(\.guildID))
    }
}

extension ChannelActor {
    /// Keeps a send until it is known whether its author may write here. Their later ones stay behind it.
    /// - Returns: false if that is known.
    func waitForAdmission(_ send: PendingSend) -> Bool {
        let author = send.caller.userID
        guard let direct = conversation as? DirectConversation, direct.admissions[author] == nil,
            let recipient = direct.peer(of: author)
        else { return false }
        waitingSends[author] = []
        Task { await self.admit(send, writingTo: recipient, asOf: direct.admissions.changes) }
        return true
    }

    private func admit(_ send: PendingSend, writingTo recipient: UserID, asOf changes: UInt64) async {
        let author = send.caller.userID
        let answer: Bool?
        do { answer = try await services.admits(author, writingTo: recipient) } catch { answer = nil }
        let followers = waitingSends.removeValue(forKey: author) ?? []
        if let answer {
            (conversation as? DirectConversation)?.admissions.learn(answer, of: author, asOf: changes)
            accept(send)
        } else {
            send.answer(.failure(APIError.notCommitted))
        }
        for follower in followers { accept(follower) }
    }

    /// Refuses who may not write here, for changes that need no order among sends, such as edits, reactions and pins.
    func requireAdmission(of author: UserID) async throws {
        while let direct = conversation as? DirectConversation, direct.admissions[author] == nil,
            let recipient = direct.peer(of: author)
        {
            let changes = direct.admissions.changes
            guard let answer = try? await services.admits(author, writingTo: recipient) else {
                throw APIError.notCommitted
            }
            guard !isOver else { throw SlotLoss.notBegun }
            direct.admissions.learn(answer, of: author, asOf: changes)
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
        let stored = try? await services.directMessages.list(of: userID, closed: true).map(\.channel)
        await tellConversationsOfAdmissions(stored ?? Array(directs.values))
    }

    func tellConversationsOfAdmissions(_ channels: [Channel]) async {
        let system = services.system
        let addresses = channels.filter { $0.kind == .directMessage }
            .map { ChannelLocation(guildID: nil).address(of: $0.id) }
        await withTaskGroup(of: Void.self) { group in
            for address in addresses {
                // One that nobody uses asks when it is woken.
                group.addTask { _ = try? await system.invoke(ChannelCalls.admissionsChanged, on: address, Nothing()) }
            }
        }
    }
}
