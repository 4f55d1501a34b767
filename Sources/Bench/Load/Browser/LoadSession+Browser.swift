import FluxCore
import NIOCore

/// How the web client opens a session and comes back. web/test/test_generator.py compares these requests with a real browser's.
extension LoadSession {
    static let earlyNonce = "early"
    /// How many people have written the page of messages on screen.
    private static let authorCount = 20
    /// A part begins with its hash, and no key around the parts is longer.
    private static let hashLength = 8
    private static let olderClientPaths =
        ["/", "/api/v10/gateway", "/api/v10/moves"]
        + ["saved-messages/ids", "reminders", "join-request-guilds", "server", "scheduled-messages", "remotes"].map {
            "/api/v10/users/@me/\($0)"
        }

    func put(op: Int, _ body: JSON, claiming parts: HeldParts? = nil) {
        let payload: JSON = ["op": JSON(op), "d": adding(parts, to: body)]
        connection?.put(payload.encoded())
        markDirty()
    }

    private func adding(_ parts: HeldParts?, to body: JSON) -> JSON {
        guard let parts, browser?.isOlder == false else { return body }
        return body.overlaid(with: ["parts": parts.claim])
    }

    /// The `d` of its IDENTIFY.
    func browserIdentify() -> JSON {
        let watched = openChannels.wanted.map { JSON(Snowflake(id(of: $0))) }
        var body: JSON = [
            "token": .string(person.token), "properties": ["os": "web", "browser": "flux-bench", "device": ""],
            "large_threshold": 250, "lazy_members": true, "rollbacks": true, "watch": .array(watched),
            "presence": ["status": "online", "since": .null, "activities": [], "afk": false],
        ]
        browser?.earlyRequest = nil
        if browser?.isOlder == false, let slot = openChannels.wanted.first, slot < views.count, !unopened.contains(slot)
        {
            let request = cursor(slot).overlaid(with: ["type": "events", "channel_id": watched[0]])
            browser?.earlyRequest = request
            body = body.overlaid(with: ["request": request.overlaid(with: ["nonce": .string(Self.earlyNonce)])])
        }
        return adding(browser?.ready, to: body)
    }

    /// Reads one of the large events, which may come in parts. - Returns: as much as the checks need; nil for other events.
    func browserBody(of kind: String, _ bytes: UnsafeRawBufferPointer) -> JSON? {
        let isInParts = bytes.starts(with: #"{"parts""#.utf8) || bytes.starts(with: #"{"session_id""#.utf8)
        func hashes() -> JSON {
            (try? JSON.parse(JSONExtent.truncatingStrings(in: bytes, to: Self.hashLength))) ?? .null
        }
        switch kind {
        case "MEMBER_LIST_UPDATE" where isInParts: _ = browser?.memberList.take(hashes())
        case "GUILD_MEMBERS_CHUNK" where isInParts: _ = browser?.authors.take(hashes())
        case "READY", "GUILD_CREATE":
            let parts: JSON? = if isInParts { try? JSON.parse(bytes) } else { .none }
            let whole = parts.flatMap { browser?.ready.take($0, adding: kind != "READY") }
            if kind == "READY", whole == nil { browser?.earlyRequest = nil }
            let ready = ReadyExcerpt(whole ?? Array(bytes)).ready(channels: channelNumbers.indices.map(id))
            return kind == "READY" ? ready : ready.elements("guilds").first
        default: return nil
        }
        return .some(.null)
    }

    /// The requests that follow READY, besides the member list and the catch-up.
    func browserBecameReady(isReturn: Bool) {
        guard let isOlder = browser?.isOlder else { return }
        // The catch-up takes this response over if it needs one.
        if browser?.earlyRequest != nil { requests[Self.earlyNonce] = { _ in } }
        if person.isLooking || isOlder && isReturn { askForAuthors() }
        guard isOlder, isReturn else { return }
        let http =
            browser?.http ?? RESTClient(on: loop.eventLoop, concurrency: 1, limit: .seconds(60), loop.settings.dialler)
        browser?.http = http
        for path in Self.olderClientPaths {
            loop.openRequests += 1
            http.send(RESTRequest(method: .GET, path: path, token: person.token, body: nil), to: target)
                .assumeIsolated().whenComplete { [loop = self.loop] result in
                    loop.openRequests -= 1
                    guard let answer = try? result.get(), answer.status < 500 else {
                        loop.counters.failures += 1
                        return
                    }
                    loop.counters.requests += 1
                    loop.received(answer.body.count)
                }
        }
    }

    private func askForAuthors() {
        let slot = openChannels.wanted.first ?? 0
        let authors = loop.settings.activity?.members[channelNumbers[slot]].suffix(Self.authorCount) ?? []
        let body: JSON = [
            "guild_id": JSON(Snowflake(person.guild(of: id(of: slot)))), "limit": 100, "presences": true,
            "user_ids": .array(authors.map { JSON(Snowflake($0)) }), "nonce": "authors",
        ]
        put(op: 8, body, claiming: browser?.authors)
    }
}
