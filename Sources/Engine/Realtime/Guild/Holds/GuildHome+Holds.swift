import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// Stores accounts' records, and counts what they do in channels.
extension GuildHome {
    /// Version 0.6 would not enforce a hold.
    var allowsHolds: Bool { loop.services.database.version.allows(.seven) }

    /// Changes a record at once. Call it before the action's own commit: the lane keeps its order, so a hold is durable when that is.
    func apply(_ update: RecordUpdate) {
        let (userID, now) = (update.userID, Timestamp.now())
        let old = state?.holds.records[userID] ?? ModeratorRecord()
        var new = old
        update.change(&new)
        state?.holds.set(new, of: userID, at: now)
        storeRecord(of: userID)
        if new.isSuspended { loop.voice[guildID]?.review(userID) }
        if new.hold(at: now) != old.hold(at: now), let event = state?.suspensionsEvent { publish(event) }
    }

    /// Tries again while the lane is full or Postgres is away.
    private func storeRecord(of userID: UserID) {
        guard isCurrent, let record = state?.holds.records[userID] else { return }
        let retry = { [self] in
            _ = loop.executor.eventLoop.scheduleTask(in: .seconds(1)) { [weak self, weak loop] in
                if loop != nil { self?.storeRecord(of: userID) }
            }
        }
        let change = Change.statements([.put(record, of: userID, in: guildID)])
        do {
            try loop.commit(change, slot: Slot(of: guildID), epoch: epoch) { if $0 == .withdrawn { retry() } }
        } catch { retry() }
    }

    /// Counts a deletion of other people's messages.
    func count(deletion entry: AuditEntry, by caller: Caller) {
        guard let count = entry.options["count"]?.stringValue.flatMap({ Int($0) }) else { return }
        self.count(deletedMessages: count, at: entry.id, by: caller)
    }

    func count(deletedMessages count: Int, at id: Snowflake, by caller: Caller) {
        guard caller.userID != state?.guild.ownerID else { return }
        let hold = allowsHolds ? state?.hold(for: caller.userID) : nil
        apply(
            RecordUpdate(of: caller.userID) { record in
                let points = record.add(deletedMessages: count)
                record.count(points, at: id, by: caller.loginID, holding: hold)
            })
    }

    /// A message with a link or `@everyone`, and the account that answers for it.
    struct Posting {
        let caller: Caller
        let sightings: [SpreadPosts.Sighting]
    }

    /// Nil for any other message, and for the owner's. Throws if a hold stops it.
    func posting(_ message: Message, login: LoginID?) throws(APIError) -> Posting? {
        let sightings = SpreadPosts.sightings(in: message, parentID: state?.threads[message.channelID]?.parentID)
        guard !sightings.isEmpty, allowsHolds else { return nil }
        // Whoever uses a command decides where its answer goes, so that counts for nobody.
        let userID =
            message.webhookID == nil ? message.authorID : state?.sponsors[.webhook(message.authorID)]?.sponsorID
        guard let userID, userID != state?.guild.ownerID else { return nil }
        let (caller, now) = (Caller(userID: userID, isBot: false, loginID: login), Timestamp.now())
        // A webhook or a scheduled message cannot confirm, and an honest moderator's feeds must go on.
        if login != nil || message.mentionEveryone || state?.isSuspended(userID) == true
            || state?.holds.posts.isSpreading(sightings, by: userID, at: now) == true
        {
            try state?.checkHold(on: caller, at: now)
        }
        return Posting(caller: caller, sightings: sightings)
    }

    func count(_ posting: Posting) throws(APIError) {
        let caller = posting.caller
        guard let spread = state?.holds.posts.record(posting.sightings, by: caller.userID, at: .now()),
            spread.points > 0
        else { return }
        let (id, hold) = (try loop.services.identifiers.next(), state?.hold(for: caller.userID))
        apply(
            RecordUpdate(of: caller.userID) { record in
                record.note(spreadTo: spread.channels, at: id.timestamp)
                record.count(spread.points, at: id, by: caller.loginID, holding: hold)
            })
    }
}
