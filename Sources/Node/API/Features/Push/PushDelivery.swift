import FluxCommands
import FluxCore
import FluxStore

/// One try of a pending push. It reads everything anew, so access, edits and deletions count as they stand at this moment.
struct PushDelivery: Sendable {
    let client: WebPushClient
    let reader: PushReader
    /// The server's public origin.
    let origin: String

    /// - Parameter quiet: the person's quiet hours, if it is that time. The news respect them already.
    func deliver(_ push: PendingPush, news: PushNews?, during quiet: QuietHours?, sharing contents: PushContents)
        async throws
        -> WebPushClient.Outcome
    {
        switch push.kind {
        case .message:
            guard let news else { return .unwanted }
            return try await send(push, since: news.oldest?.timestamp) {
                try await payload(of: news, for: push, sharing: contents)
            }
        case .friendRequest:
            guard quiet?.allowed.contains(push.key.subject) != false,
                let request = try await Relationships(reader.database).find(of: push.user, with: push.key.subject),
                request.kind == .incoming, push.settings["mobile_push"]?.boolValue != false,
                let sender = try await Users(reader.database).find(push.key.subject)
            else { return .unwanted }
            return try await send(push, since: request.since) {
                PushPayload.ofFriendRequest(by: sender, origin: origin)
            }
        case .loginExpiring:
            guard quiet == nil else { return .held(seconds: 600) }
            return try await client.send(
                PushPayload.ofExpiringLogin(origin: origin), topic: "login", to: push.device, of: push.key.login)
        case nil: return .held(seconds: 10)
        }
    }

    /// - Parameter payload: nil if the news have changed meanwhile.
    private func send(_ push: PendingPush, since: Timestamp?, payload: () async throws -> JSON?) async throws
        -> WebPushClient.Outcome
    {
        let later = WebPushClient.Outcome.held(seconds: PushTiming.recheck(audience: push.audience))
        guard await client.hasRoom(for: push.device, of: push.key.login, isBulk: push.isBulk) else { return later }
        // Asking loads the person's actor, which costs more than the push.
        let reach =
            push.isBulk && !push.mayBeBusy
            ? nil : try await reader.services.owners.reach(of: push.user, except: push.key.login)
        if reach?.wantsQuiet == true { return .unwanted }
        if let since,
            let seconds = PushTiming.hold(
                age: (Timestamp.now().milliseconds - since.milliseconds) / 1_000,
                isActiveElsewhere: reach?.isActive == true, audience: push.audience)
        {
            return .held(seconds: seconds)
        }
        guard let payload = try await payload() else { return .failed("the message has just been deleted") }
        let outcome = try await client.send(
            payload, topic: "\(push.key.subject)", to: push.device, of: push.key.login, isBulk: push.isBulk)
        return outcome == .busy ? later : outcome
    }

    private func payload(of news: PushNews, for push: PendingPush, sharing contents: PushContents) async throws -> JSON?
    {
        let (user, channel) = (push.user, push.key.subject)
        // A push without its badge is better than none.
        let badge = news.mentions > 0 && !push.isBulk ? try? await reader.badge(of: user) : nil
        var content: PushContent?
        if let guild = push.guild {
            try await reader.services.access(of: user, in: guild, channels: .one(channel))
                .require(.readMessageHistory, in: channel)
            content = await contents.content(of: news.shown) {
                try? await reader.content(of: news.shown, in: channel, as: user)
            }
        }
        // The failure of another person's read says nothing about this one. Nor does what they see of a copy.
        if content == nil || content?.message[Message.sourcesKey] != .none {
            content = try await reader.content(of: news.shown, in: channel, as: user)
        }
        guard let content else { return nil }
        let text = await reader.text(of: content.summary, names: content.names, for: user)
        return PushPayload.of(
            content, text: text, count: news.count, mentions: news.mentions, badge: badge, origin: origin)
    }
}

/// Lets the pushes of one batch share the read of a message.
actor PushContents {
    private var reads: [MessageID: Task<PushContent?, Never>] = [:]

    func content(of message: MessageID, read: @escaping @Sendable () async -> PushContent?) async -> PushContent? {
        let task = reads[message] ?? Task { await read() }
        reads[message] = task
        return await task.value
    }
}

extension PendingPush {
    /// Whether so many devices get it that it does without queries of its own.
    fileprivate var isBulk: Bool { audience > 100 }
}
