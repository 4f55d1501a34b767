import FluxCluster
import FluxCore
import NIOCore
import OrderedCollections

/// How a guild learns again who is there, when its own former owner or a member's could not say.
///
/// `@unchecked Sendable` is sound because only the guild's loop touches it: replies and timers come there.
final class PresenceQuestions: @unchecked Sendable {
    /// How many members are asked at a time.
    private static let concurrent = 64
    /// For how many milliseconds after its start an owner repeats a question that has failed, and makes member lists wait.
    private static let patience: UInt64 = 15_000

    private weak var home: GuildHome?
    private var unasked: OrderedSet<UserID> = []
    private var inFlight = 0

    init(of home: GuildHome) { self.home = home }

    /// Whether a member list would show people as offline only because they have not been asked yet.
    var isLearning: Bool { inFlight > 0 && isPatient }

    private var isPatient: Bool { home.map { $0.loop.now < $0.presenceBacklog.beganAt + Self.patience } ?? false }

    /// Asks those of these members of whom nothing is known.
    func ask(_ users: [UserID]) { enqueue(users.filter { home?.state?.presences[$0] == nil }) }

    /// These slots have other owners. If a member's owner has died together with their sessions, nobody says that they are offline.
    func slotsMoved(_ slots: Set<Slot>) {
        guard let home, let online = home.state?.presences.keys.filter({ slots.contains(Slot(of: $0)) }),
            !online.isEmpty
        else { return }
        home.loop.executor.eventLoop.scheduleTask(in: home.loop.services.limits.offlineDelay) { self.enqueue(online) }
    }

    private func enqueue(_ users: [UserID]) {
        guard let home, home.loop.guilds[home.guildID] === home else { return }
        unasked.append(contentsOf: users)
        while inFlight < Self.concurrent, !unasked.isEmpty {
            let userID = unasked.removeLast()
            let known = home.state?.presences[userID]
            inFlight += 1
            home.loop.services.system.invoke(
                UserCalls.presenceInGuild, on: .user(userID), GuildPresenceRequest(guildID: home.guildID),
                replyOn: home.loop.index
            ) { self.heard($0, from: userID, known: known) }
        }
    }

    private func heard(_ result: Result<MemberPresence, CallError>, from userID: UserID, known: Presence?) {
        guard let home, home.loop.guilds[home.guildID] === home else { return }
        // A presence that the member has sent meanwhile is newer than the answer.
        guard home.state?.presences[userID] == known else { return finished(askingAgain: []) }
        switch result {
        case .success(let answer): home.receive(answer.presence, isLearned: true)
        // If the user still has a session, their next owner announces the presence by itself.
        case .failure(.noSuchActor): if known != nil { home.receive(.offline(userID), isLearned: true) }
        case .failure:
            let again = isPatient || known != nil ? [userID] : []
            home.loop.executor.eventLoop.scheduleTask(in: .milliseconds(100)) { self.finished(askingAgain: again) }
            return
        }
        finished(askingAgain: [])
    }

    private func finished(askingAgain users: [UserID]) {
        inFlight -= 1
        enqueue(users)
    }
}
