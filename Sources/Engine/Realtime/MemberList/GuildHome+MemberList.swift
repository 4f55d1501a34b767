import FluxCluster
import FluxCore
import NIOCore

extension GuildHome {
    /// How many members are placed before the loop gets on with other work: some milliseconds.
    private static let placedInOneTurn = 500
    /// The same for the classes that are checked against a channel. With many roles, nearly each member has a class of their own.
    private static let classesInOneTurn = 1_000
    /// How long the members stay sorted after the last request, at least.
    private static let memberOrderLifetime = TimeAmount.milliseconds(3 * Int64(LoopMemberLists.keepAlive))

    /// Answers a loop, which checks its sessions' access itself.
    func memberList(_ request: MemberListRequest, _ respond: Responder<MemberListPage>) {
        guard state != nil else { return respond.refuse(APIError.unknownGuild) }
        // The loop asks again, and its clients keep their rows meanwhile.
        guard !presenceQuestions.isLearning else { return respond.refuse(APIError.notCommitted) }
        if state?.memberOrder == nil { expireMemberOrder() }
        wasMemberListRead = true
        memberListRequests.append((request, respond))
        if memberListRequests.count == 1 { answerMemberLists() }
    }

    private func answerMemberLists() {
        let isPlaced = state?.placeMembers(limit: Self.placedInOneTurn, seed: .random(in: 0 ... .max)) == true
        var budget = Self.classesInOneTurn
        let ready = memberListRequests.prefix { request, _ in
            isPlaced && state?.findViewers(of: request.range.channelID, budget: &budget) == true
        }
        memberListRequests.removeFirst(ready.count)
        if !memberListRequests.isEmpty {
            loop.executor.eventLoop.scheduleTask(in: .milliseconds(1)) {
                [weak self, mesh = loop.services.mesh, index = loop.index] in
                // A timer alone would overtake the sends and openings in the loop's queue.
                mesh.post(to: index) { [weak self] in self?.answerMemberLists() }
            }
        }
        for (request, respond) in ready {
            guard var page = state?.memberList(request) else {
                respond.refuse(APIError.unknownChannel)
                continue
            }
            (page.position, page.changedAt) = (publisher.position, changedAt)
            respond(page)
        }
    }

    private func expireMemberOrder() {
        loop.executor.eventLoop.scheduleTask(in: Self.memberOrderLifetime) { [weak self] in
            guard let self else { return }
            if exchange(&wasMemberListRead, with: false) { expireMemberOrder() } else { state?.memberOrder = nil }
        }
    }
}
