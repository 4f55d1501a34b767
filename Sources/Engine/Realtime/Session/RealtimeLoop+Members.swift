import FluxCluster
import FluxCore
import NIOCore

/// Members of guilds on demand (op 8).
extension RealtimeLoop {
    /// How long after a failure the guild is asked again.
    private static let backoff = TimeAmount.seconds(1)

    /// The client asks for members. - Returns: false if too many of its requests wait.
    func requestMembers(_ request: MemberRequest, for session: Session) -> Bool {
        guard session.members.add(request) else { return false }
        if request.wantsOnline { session.showMembers(of: request.guildID) }
        answerMembers(of: session)
        return true
    }

    /// Asks for the next chunk when the client has taken everything so far. Without a client it waits for one.
    func answerMembers(of session: Session) {
        guard session.members.isDue, session.life.isReady, let transport = session.transport else { return }
        transport.whenTaken { [weak session, weak transport] in
            guard let session, let transport, session.transport === transport else { return }
            session.loop.askForMembers(session)
        }
    }

    private func askForMembers(_ session: Session) {
        guard let question = session.members.ask(UInt64.random(in: 0...UInt64.max)) else { return }
        let (key, services, home) = (session.key, services, index)
        let call = MemberChunkRequest(asker: session.userID, request: question.request, part: question.part)
        services.system.invoke(GuildCalls.members, on: .guild(question.request.guildID), call) { result in
            services.reach(key, from: home) { $0.loop.heard(result, to: question, for: $0) }
        }
    }

    private func heard(
        _ result: Result<MemberChunk, CallError>, to question: MemberRequestQueue.Question, for session: Session
    ) {
        switch result {
        case .success(let chunk):
            guard session.members.answered(question.number, chunk) else { return }
            session.dispatch(StreamEvent(kind: .guildMembersChunk, body: chunk.body))
        case .failure(.refused):
            _ = session.members.ended(question.number)
        case .failure:
            session.members.failed(question.number)
            let (key, services, home) = (session.key, services, index)
            executor.eventLoop.scheduleTask(in: Self.backoff) {
                services.reach(key, from: home) { $0.loop.answerMembers(of: $0) }
            }
            return
        }
        answerMembers(of: session)
    }
}
