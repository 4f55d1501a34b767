import FluxCluster
import FluxCore
import FluxStore

/// Whether somebody may write to another person (protocol 9.5).
///
/// It is decided anew for each write, from what is stored. Two people and all their guilds have a say in it, on whichever nodes
/// they live, so a cached answer could outlast a loss of access whose notice got lost (I7).
///
/// A node checks the waiting writes of all its DMs in one statement, and under load gathers them for up to 2 ms. A
/// write fails with 503/130000 if Postgres does not answer within 10 s.
///
/// The blocker's actor tells the DM of a block, which ends their call. In case that notice gets lost, a DM with a call
/// also looks for a block every 5 s, and the block's response waits 7 s if the DM does not confirm it.
package enum DirectAdmission: Equatable, Sendable {
    case allowed
    case refused
    /// A guild's pause leaves only a conversation open in which the recipient has written.
    case repliesOnly

    /// Friends may always write. Others need a mutual guild that is open, once the recipient or a pause has closed any.
    package init(_ access: DirectAccess, author: AuthorKind) {
        let settings = UserSettings(stored: access.settings)
        let paused = author.isSubject(to: .directMessagePause) ? Set(access.pausedGuilds) : []
        let open = access.mutualGuilds.filter { !paused.contains($0) }
        if !access.contact.allows(.converse) {
            self = .refused
        } else if access.areFriends {
            self = .allowed
        } else if !settings.admits(membersOf: access.mutualGuilds) {
            self = .refused
        } else {
            self = paused.isEmpty || !open.isEmpty && settings.admits(membersOf: open) ? .allowed : .repliesOnly
        }
    }
}

extension RealtimeServices {
    /// The kind of a DM's author, and the account that is checked for it. Nil if nobody is responsible for it, which is refused.
    func author(_ senderID: UserID, writingTo recipientID: UserID) async throws -> (kind: AuthorKind, id: UserID)? {
        guard let sender = try await users.user(senderID) else { return nil }
        guard sender.isBot else { return (.stranger, senderID) }
        // The server writes to an administrator as their own bot would.
        if sender.isSystem { return (.outsideBot, recipientID) }
        guard try await memberships.mutualGuilds(recipientID, senderID).isEmpty else { return (.bot, senderID) }
        return try await BotOwners(database).activeOwner(of: senderID).map { (.outsideBot, $0) }
    }

    /// Whether the sender may write to the recipient, by what is stored now.
    fileprivate func mayWrite(_ senderID: UserID, to recipientID: UserID, in channelID: ChannelID) async throws -> Bool
    {
        guard let author = try await author(senderID, writingTo: recipientID) else { return false }
        var access = try await access(of: senderID, to: recipientID)
        guard !access.isUnreachable, access.contact.allows(.converse) else { return false }
        if author.id == recipientID { return true }
        if author.id != senderID {
            access = try await self.access(of: author.id, to: recipientID)
            guard access.contact.allows(.converse),
                try await makeSkippedRequest(channelID, from: senderID, as: author.id, to: recipientID)
            else { return false }
        }
        switch DirectAdmission(access, author: author.kind) {
        case .allowed: return true
        case .refused: return false
        case .repliesOnly: return try await DirectAccessReads(database).hasWritten(recipientID, in: channelID)
        }
    }

    /// Those of the others to whom the stored relationships forbid an act.
    func refusing(_ act: Contact.Act, by actorID: UserID, among otherIDs: [UserID]) async throws(APIError) -> Set<
        UserID
    > {
        let contacts: [UserID: Contact]
        do { contacts = try await Contacts(database).relationships(of: actorID, with: otherIDs) } catch {
            throw .notCommitted
        }
        return Set(otherIDs.filter { contacts[$0]?.allows(act) != true })
    }

    func access(of senderID: UserID, to recipientID: UserID) async throws -> DirectAccess {
        guard let access = try await directAccess.value(of: .init(sender: senderID, recipient: recipientID)) else {
            throw APIError.notCommitted
        }
        return access
    }
}

extension ChannelActor {
    /// The other person, if this is the author's DM with one.
    private func recipient(of author: UserID) -> UserID? { (conversation as? DirectConversation)?.peer(of: author) }

    /// Whether the author may write here, as far as the other person of a DM decides it.
    func admission(of author: UserID) async -> Result<Void, APIError> {
        guard let recipient = recipient(of: author) else { return .success(()) }
        do {
            let mayWrite = try await services.mayWrite(author, to: recipient, in: channelID)
            return mayWrite ? .success(()) : .failure(.cannotMessageUser)
        } catch {
            services.logger.warning("it could not be read who may write in DM \(channelID): \(error)")
            return .failure(.notCommitted)
        }
    }

    /// Keeps a send to a DM until it is known whether its author may write there. Their later ones stay behind it.
    /// - Returns: false if this is no DM with one other person.
    func waitForAdmission(_ send: PendingSend) -> Bool {
        let author = send.caller.userID
        guard recipient(of: author) != nil else { return false }
        waitingSends[author] = [send]
        Task { await self.admitWaitingSends(of: author) }
        return true
    }

    private func admitWaitingSends(of author: UserID) async {
        // The answer may be older than the sends that come meanwhile, so those share the next one.
        let count = waitingSends[author]?.count ?? 0
        let admission = await admission(of: author)
        for (index, send) in (waitingSends.removeValue(forKey: author) ?? []).enumerated() {
            accept(send, admission: index < count ? admission : nil)
        }
    }

    /// Refuses who may not write here, for changes that need no order among sends, such as edits, reactions and pins.
    func requireAdmission(of author: UserID) async throws {
        try await admission(of: author).get()
        guard !isOver else { throw SlotLoss.notBegun }
        try home?.checkMaySend(author)
    }
}
