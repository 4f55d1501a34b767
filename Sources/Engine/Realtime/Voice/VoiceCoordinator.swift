import FluxCluster
import FluxCore
import FluxStore
import NIOCore

/// Keeps the voice states of one guild or DM, on the loop of its slot.
///
/// A shell: `VoiceTable` decides, the media engine obeys at once, and `VoiceJournal` has the change stored and announced.
final class VoiceCoordinator {
    /// How long changes gather for one commit. discord.py recovers by leaving and joining at once; if it is told that it has left,
    /// it gives up at the next change of owners.
    private static let gathering = TimeAmount.milliseconds(20)
    /// Callers who wait for one user's commit. More are answered at once.
    private static let waiterLimit = 8

    let venue: any VoiceHostContext
    let epoch: Epoch
    unowned let loop: RealtimeLoop
    private(set) var table = VoiceTable()
    var seats: [UserID: VoiceSeat] = [:]
    private var journal = VoiceJournal()
    /// Callers who wait for a state in the journal.
    private var waiters: [UserID: [(LaneOutcome.Result) -> Void]] = [:]
    /// The same for each user whose state is being committed.
    private var committing: [UserID: [(LaneOutcome.Result) -> Void]] = [:]
    private var isStoring = false
    private var isClosed = false

    init(_ venue: any VoiceHostContext, epoch: Epoch, loop: RealtimeLoop) {
        self.venue = venue
        self.epoch = epoch
        self.loop = loop
    }

    var media: (any MediaHost)? { loop.services.settings.media }
    var isEmpty: Bool { journal.isEmpty && !isStoring }

    /// Takes up the rows of an earlier owner: announces them again, and invites the participants here.
    func restore(_ states: [VoiceState]) {
        for var state in states.map(\.withIdleEncoder) {
            state.botNode = nil
            journal.restore(state)
            table.put(state)
        }
        reviewAll()
        for state in states where state.botNode.map(loop.services.system.reaches) == false { awaitBot(state.userID) }
        storeSoon()
    }

    /// The host has left this node, and its media end.
    func close() {
        isClosed = true
        for userID in Array(seats.keys) { unseat(userID) }
        for waiter in exchange(&waiters, with: [:]).values.joined() { waiter(.lost) }
    }

    // MARK: Deciding

    func take(_ request: VoiceRequest, _ respond: Responder<Nothing>) {
        switch request {
        case .wake: respond(Nothing())
        case .yield(let userID, let moment):
            if let state = table.states[userID], state.wishedAt < moment { set(state.ended) }
            respond(Nothing())
        case .wish(let wish):
            let refusal = take(wish)
            whenStored(wish.state.userID) { result in
                if result == .lost { return respond.fail(SlotLoss.inFlight) }
                if let refusal { respond.refuse(refusal) } else { respond(Nothing()) }
            }
        }
    }

    private func take(_ wish: VoiceStateRequest) -> APIError? {
        let userID = wish.state.userID
        guard let channelID = wish.state.channelID else {
            // A restarted bot may end the state of its former session.
            if let state = table.states[userID], state.session == wish.state.session || wish.isBot { set(state.ended) }
            return nil
        }
        do {
            let rights = try rights(of: userID, in: channelID)
            let (state, refusal) = try table.decide(wish.state, rights)
            if wish.reconnects || seats[userID]?.awaitsBot == true { unseat(userID) }
            // Libraries repeat op 4 when they have lost their socket, and wait for both events.
            if wish.isBot, seats[userID]?.socket == nil { seats[userID]?.needsInvitation = true }
            seats[userID]?.idleSince = nil
            set(state)
            claim(state)
            return refusal
        } catch { return error }
    }

    /// The state that a command leads to.
    func decide(_ command: VoiceCommand, for userID: UserID) throws(APIError) -> VoiceState {
        try table.decide(command, for: userID) { channelID throws(APIError) in try rights(of: userID, in: channelID) }
    }

    /// Brings a user's state and media in line with their present rights.
    func review(_ userID: UserID) {
        guard let old = table.states[userID], let channelID = old.channelID else { return }
        let state = (try? rights(of: userID, in: channelID)).map(old.fitted) ?? old.ended
        if state == old { seat(state) } else { set(state) }
    }

    func reviewAll() { for userID in Array(table.states.keys) { review(userID) } }

    func rights(of userID: UserID, in channelID: ChannelID) throws(APIError) -> VoiceRights {
        guard media != nil else { throw .voiceIsOff }
        return try venue.voiceRights(of: userID, in: channelID)
    }

    /// Puts a decided state in force.
    func set(_ decided: VoiceState) {
        var state = decided
        let old = table.states[state.userID]
        if old?.channelID != state.channelID || old?.session != state.session { unseat(state.userID) }
        if old?.encoder?.loginID != state.encoder?.loginID { detachEncoder(of: state.userID) }
        if seats[state.userID]?.encoders.isEmpty != false { state = state.withIdleEncoder }
        table.put(state)
        seat(state)
        journal.note(state, cause: .current)
        storeSoon()
    }

    // MARK: Storing and announcing

    /// Calls back when the user's latest change has been announced, or its commit has failed.
    func whenStored(_ userID: UserID, _ completion: @escaping (LaneOutcome.Result) -> Void) {
        guard !isClosed else { return completion(.lost) }
        if journal.isWaiting(userID), waiters[userID, default: []].count < Self.waiterLimit {
            waiters[userID, default: []].append(completion)
        } else if let count = committing[userID]?.count, count < Self.waiterLimit {
            committing[userID]?.append(completion)
        } else {
            completion(.committed)
        }
    }

    /// Stores the node of a participant's socket, if it is a bot.
    func noteSocket(on node: NodeID, of place: MediaSeat) {
        guard let state = table.states[place.user], (try? rights(of: place.user, in: place.room))?.isBot == true else {
            return
        }
        seats[place.user]?.botNode = node
        journal.noteQuietly(state)
        storeSoon()
    }

    private func storeSoon() {
        guard journal.hasWork, !isStoring else { return }
        isStoring = true
        loop.executor.eventLoop.assumeIsolated().scheduleTask(in: Self.gathering) { self.store() }
    }

    private func store() {
        guard !isClosed else { return }
        let (batch, host) = (journal.takeBatch(), venue.voiceHost)
        for state in batch.states { committing[state.userID] = waiters.removeValue(forKey: state.userID) ?? [] }
        var statements: [Statement] = batch.expired.isEmpty ? [] : [.deleteVoiceStates(of: batch.expired, in: host.id)]
        for var state in batch.states {
            state.botNode = seats[state.userID]?.botNode
            statements.append(.putVoiceState(state.stored, of: state.userID, in: host.id, isGuild: host.isGuild))
        }
        let finished = { (result: LaneOutcome.Result) in
            if !self.isClosed { self.stored(batch, result) }
            for waiter in exchange(&self.committing, with: [:]).values.joined() { waiter(result) }
        }
        do { try loop.commit(.statements(statements), slot: host.slot, epoch: epoch, completion: finished) } catch {
            finished(.withdrawn)
        }
    }

    private func stored(_ batch: VoiceJournal.Batch, _ result: LaneOutcome.Result) {
        isStoring = false
        // The next round tries again.
        guard result == .committed else { return journal.failed(batch) }
        journal.committed(batch, at: loop.now)
        if !batch.news.isEmpty { venue.show(batch.news) }
        for state in batch.news { inviteIfNeeded(state) }
        storeSoon()
    }

    // MARK: Upkeep

    /// Every few seconds.
    func makeRound() {
        for state in table.states.values { claim(state) }
        reviewIdleSeats()
        reviewEncoderKeys()
        endDetachedMedia()
        journal.expire(at: loop.now)
        storeSoon()
        venue.voiceRoundPassed()
    }

    private func claim(_ state: VoiceState) {
        let claim = VoiceClaim(host: venue.voiceHost, session: state.session, wishedAt: state.wishedAt)
        loop.services.system.invoke(VoiceCalls.claim, on: .user(state.userID), claim, replyOn: loop.index) {
            [loop] result in
            guard let coordinator = loop.voice[claim.host.id] else { return }
            switch result {
            case .success(let standing): coordinator.heard(standing, of: state)
            case .failure(.refused(let failure as APIError)) where failure.status == 404:
                coordinator.heard(.unknown, of: state)
            case .failure: break
            }
        }
    }

    private func heard(_ standing: SessionStanding, of claimed: VoiceState) {
        guard let state = table.states[claimed.userID], state.session == claimed.session else { return }
        if seats[state.userID]?.isGone(standing, at: loop.now) == true { set(state.ended) }
    }
}
