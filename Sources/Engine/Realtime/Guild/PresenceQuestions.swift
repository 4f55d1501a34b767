import FluxCluster
import FluxCore
import NIOCore
import OrderedCollections

/// How a guild learns again who is there, when its own former owner or a member's could not say.
///
/// `@unchecked Sendable` is sound because only the guild's loop touches it: replies and timers come there.
final class PresenceQuestions: @unchecked Sendable {
    /// How many members of a slot share a call. A call for each would take most of a large guild's loop after a take-over.
    private static let batchSize = 32
    private static let concurrentCalls = 32

    private weak var home: GuildHome?
    private var unasked: OrderedDictionary<Slot, OrderedSet<UserID>> = [:]
    private var inFlight = 0

    init(of home: GuildHome) { self.home = home }

    /// Whether a member list would show people as offline only because they have not been asked yet.
    var isLearning: Bool { inFlight > 0 && isPatient }

    private var isPatient: Bool { home.map { $0.loop.now < $0.presenceBacklog.beganAt + ClientTimeout.total } ?? false }

    /// Asks those of these members of whom nothing is known.
    func ask(_ users: [UserID]) {
        guard let known = home?.state?.presences else { return }
        enqueue(users.filter { known[$0] == nil })
    }

    /// These slots have other owners. If a member's owner has died together with their sessions, nobody says that they are offline.
    func slotsMoved(_ slots: Set<Slot>) {
        guard let home, let online = home.state?.presences.keys.filter({ slots.contains(Slot(of: $0)) }),
            !online.isEmpty
        else { return }
        home.loop.executor.eventLoop.scheduleTask(in: home.loop.services.limits.offlineDelay) { self.enqueue(online) }
    }

    private func enqueue(_ users: [UserID]) {
        guard let home, home.isCurrent else { return }
        for userID in users { unasked[Slot(of: userID), default: []].append(userID) }
        while inFlight < Self.concurrentCalls, !unasked.isEmpty {
            // The slots take turns, so that one without an owner holds up no other.
            var (slot, waiting) = unasked.removeFirst()
            let batch = (0..<min(Self.batchSize, waiting.count)).map { _ in waiting.removeLast() }
            if !waiting.isEmpty { unasked[slot] = waiting }
            let known = batch.map { home.state?.presences[$0] }
            inFlight += 1
            home.loop.services.system.invoke(
                UserCalls.presenceInGuild, on: .user(batch[0]),
                GuildPresenceRequest(guildID: home.guildID, others: Array(batch.dropFirst())), replyOn: home.loop.index
            ) { self.heard($0, from: batch, known: known) }
        }
    }

    private func heard(_ result: Result<GuildPresenceResponse, CallError>, from batch: [UserID], known: [Presence?]) {
        guard let home, home.isCurrent else { return }
        // A presence that the member has sent meanwhile is newer than the answer.
        let open = batch.indices.filter { home.state?.presences[batch[$0]] == known[$0] }
        let answers: [Presence]
        switch result {
        case .success(let response): answers = [response.own.presence] + response.others.map(\.presence)
        // If the user still has a session, their next owner announces the presence by itself.
        case .failure(.noSuchActor): answers = [.offline(batch[0])]
        case .failure:
            let again = open.filter { isPatient || known[$0] != nil }.map { batch[$0] }
            home.loop.executor.eventLoop.scheduleTask(in: .milliseconds(100)) { self.finished(askingAgain: again) }
            return
        }
        for index in open where index < answers.count { home.receive(answers[index], isLearned: true) }
        finished(askingAgain: open.filter { $0 >= answers.count }.map { batch[$0] })
    }

    private func finished(askingAgain users: [UserID]) {
        inFlight -= 1
        enqueue(users)
    }
}
