import FluxCore
import NIOCore
import NIOHTTP1

/// The requests of an ``Activity``.
extension LoadLoop {
    /// A follow-up comes at most so many nanoseconds after its message's acknowledgement.
    private static let followUpDelay: UInt64 = 500_000_000

    /// Gives a new send its mentions, which its sender completes, and may show them typing.
    func prepare(_ index: Int) {
        guard let activity = settings.activity else { return }
        let record = records[index]
        records[index].mentions = activity.mentions(in: record.channel, using: &random)
        for person in records[index].mentions.users {
            sessions[record.sender].completeMention(of: person, in: record.channel)
        }
        if random.chance(activity.typing) { request(.POST, "typing", in: record.channel, by: sessions[record.sender]) }
    }

    /// May react to a stored message, edit it or delete it.
    func followUp(_ index: Int, storedAs id: UInt64) {
        let record = records[index]
        guard let followUp = settings.activity?.followUp(to: record.mentions, in: record.channel, using: &random) else {
            return
        }
        // A quarter of the edited messages are deleted afterwards.
        records[index].mayBeDeleted = followUp == .deletion || (followUp != .reaction && random.chance(0.25))
        let planned = records[index]
        openRequests += 1
        let delay = TimeAmount.nanoseconds(Int64(random.next() % Self.followUpDelay))
        eventLoop.assumeIsolated().scheduleTask(in: delay) { [weak self] in
            self?.openRequests -= 1
            self?.perform(followUp, on: "messages/\(id)", planned)
        }
    }

    private func perform(_ followUp: Activity.FollowUp, on path: String, _ record: SendRecord) {
        let author = sessions[record.sender]
        switch followUp {
        case .reaction:
            let reader = senders.randomElement(using: &random)?.session ?? author
            let isMember = reader.slots[record.channel] != nil
            request(.PUT, path + "/reactions/%F0%9F%91%8D/@me", in: record.channel, by: isMember ? reader : author)
        case .edit(let mentions):
            let text = MessageText.edit(of: record.mentions.users, mentioning: mentions)
            request(.PATCH, path, ["content": .string(text)], in: record.channel, by: author) { [weak self] in
                guard let self, record.mayBeDeleted else { return }
                request(.DELETE, path, in: record.channel, by: author)
            }
        case .deletion:
            request(.DELETE, path, in: record.channel, by: author)
        }
    }

    /// Makes a request about a channel, once. Under faults it may fail: the audit compares with whatever was stored.
    func request(
        _ method: HTTPMethod, _ path: String, _ body: JSON? = nil, in channel: Int, by session: LoadSession,
        onSuccess: @escaping () -> Void = {}
    ) {
        let request = RESTRequest(
            method: method, path: "/api/v10/channels/\(channels.ids[channel])/\(path)", token: session.person.token,
            body: body?.encoded())
        openRequests += 1
        rest.send(request, to: nextTarget()).assumeIsolated().whenComplete { [weak self] result in
            guard let self else { return }
            openRequests -= 1
            let answer = try? result.get()
            if let answer, answer.status < 300 {
                counters.requests += 1
                return onSuccess()
            }
            let isTemporary = answer.map { $0.status >= 500 || $0.status == 429 } ?? true
            // A deletion that is retried after its owner's death finds the message gone.
            let isDone = method == .DELETE && answer?.status == 404
            guard !settings.expectsFaults || !(isTemporary || isDone) else { return }
            violations.note(.refused, "\(method) \(request.path): \(answer?.summary ?? "no answer")")
        }
    }
}
