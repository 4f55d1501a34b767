import FluxCluster
import FluxCore
import NIOCore
import OrderedCollections

/// How a guild learns again who is there, when the owner before this one could not say.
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
    func ask(_ users: [UserID]) {
        guard let home, home.loop.guilds[home.guildID] === home else { return }
        for userID in users where home.state?.presences[userID] == nil { unasked.append(userID) }
        while inFlight < Self.concurrent, !unasked.isEmpty {
            let userID = unasked.removeLast()
            inFlight += 1
            home.loop.services.system.invoke(
                UserCalls.presenceInGuild, on: .user(userID), GuildPresenceRequest(guildID: home.guildID),
                replyOn: home.loop.index
            ) { self.heard($0, from: userID) }
        }
    }

    private func heard(_ result: Result<MemberPresence, CallError>, from userID: UserID) {
        guard let home, home.loop.guilds[home.guildID] === home else { return }
        switch result {
        case .success(let answer):
            // A presence that the member has sent meanwhile is newer than the answer.
            if home.state?.presences[userID] == nil { home.receive(answer.presence, isLearned: true) }
        // The user's owner has died too. The next one announces the presence by itself.
        case .failure(.noSuchActor): break
        case .failure:
            let again = isPatient ? [userID] : []
            home.loop.executor.eventLoop.scheduleTask(in: .milliseconds(100)) { self.finished(askingAgain: again) }
            return
        }
        finished(askingAgain: [])
    }

    private func finished(askingAgain users: [UserID]) {
        inFlight -= 1
        ask(users)
    }
}
