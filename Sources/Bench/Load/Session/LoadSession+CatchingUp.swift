import FluxCore
import NIOCore

/// Reads what was missed (protocol 10.5). With `watch` it makes the web client's requests: the newest page of a channel that is new to
/// it or far ahead, and otherwise the log. Other sessions read every log to its end.
extension LoadSession {
    private static let pageSize = 50

    /// Asks for the logs that are pending, up to 100 channels a call, until all have been read.
    func askForLogs(overREST: Bool = false) {
        guard !isAsking, !pendingLogs.isEmpty else { return }
        let page = pendingLogs.first(where: unopened.contains)
        let slots = page.map { [$0] } ?? Array(pendingLogs.prefix(100))
        let (asked, isEarly) = (generation, openChannels.awaited != nil)
        isAsking = true
        let afterWatchAck = { [weak self] (take: @escaping (LoadSession) -> Void) in
            guard let self, asked == generation else { return }
            if openChannels.awaited == nil { take(self) } else { earlyAnswer = { [unowned self] in take(self) } }
        }
        let rest = { [weak self] in
            guard let self, asked == generation else { return }
            loop.rest.send(
                page.map { get("?limit=\(Self.pageSize)", in: $0) } ?? logRequest(slots), to: loop.nextTarget()
            )
            .assumeIsolated().whenComplete { result in
                afterWatchAck { $0.answered(slots, result, isEarly: isEarly) }
            }
        }
        guard person.usesWatch, slots.count == 1, !overREST else { return rest() }
        let channel = JSON(Snowflake(id(of: slots[0])))
        request(
            page == nil ? "events" : "messages", page == nil ? cursor(slots[0]) : ["limit": JSON(Self.pageSize)],
            in: slots[0],
            onSuccess: { body in
                let json: JSON = page == nil ? ["channels": [body.overlaid(with: ["id": channel])]] : body
                afterWatchAck { $0.take(json, for: slots, isEarly: isEarly) }
            }, orElse: rest)
    }

    func id(of slot: Int) -> UInt64 { loop.channels.ids[channelNumbers[slot]] }

    private func get(_ rest: String, in slot: Int) -> RESTRequest {
        RESTRequest(
            method: .GET, path: "/api/v10/channels/\(id(of: slot))/messages\(rest)", token: person.token, body: nil)
    }

    func cursor(_ slot: Int) -> JSON {
        let cursor: JSON = ["after_seq": JSON(views[slot].head.seq), "epoch": JSON(views[slot].head.epoch)]
        return person.usesWatch ? cursor.overlaid(with: ["or_newest": JSON(Self.pageSize)]) : cursor
    }

    private func logRequest(_ slots: [Int]) -> RESTRequest {
        let channels = slots.map { cursor($0).overlaid(with: ["id": JSON(Snowflake(id(of: $0)))]) }
        let body: JSON = ["channels": .array(channels)]
        return RESTRequest(method: .POST, path: "/api/v10/channels/events", token: person.token, body: body.encoded())
    }

    /// - Parameter isEarly: it was asked before the WATCH_ACK, so events may lie between the response and the live ones.
    private func answered(_ slots: [Int], _ result: Result<RESTAnswer, any Error>, isEarly: Bool) {
        isAsking = false
        switch result {
        case .success(let answer) where answer.status == 200:
            take(answer.json, for: slots, isEarly: isEarly)
        case .success(let answer) where answer.status < 500 && answer.status != 429:
            loop.violations.note(.refused, "\(person.name): the logs of channels: \(answer.summary)")
            for slot in slots { finishCatchUp(slot) }
        case .success(let answer):
            loop.counters.failures += 1
            askAgain(after: answer.json["retry_after"]?.doubleValue ?? 0.2)
        case .failure(let failure):
            // A switch may meet a stopping node just as that closes its idle connections. Browsers retry such a read unseen.
            if failure as? RESTFailure == .unanswered, switchedAt == nil { loop.counters.failures += 1 }
            askAgain(after: 0.1)
        }
    }

    private func take(_ json: JSON, for slots: [Int], isEarly: Bool) {
        isAsking = false
        for slot in slots {
            var isDone = true
            if let messages = json.arrayValue {
                takeNewest(messages, upTo: views[slot].head, slot)
                isDone = views[slot].hasReachedLive
            } else if let page = json.elements("channels").first(where: {
                $0["id"]?.snowflakeValue?.rawValue == id(of: slot)
            }),
                page["events"] != nil
            {
                isDone = takePage(page, slot, isEarly: isEarly) && (!isEarly || views[slot].hasReachedLive)
            } else {
                loop.violations.note(.refused, "\(person.name): no log of a channel in \(LoadLoop.short(json))")
            }
            if isDone { finishCatchUp(slot) }
        }
        askForLogs()
    }

    private func askAgain(after seconds: Double) {
        let wait = max(0.1, seconds) * Double.random(in: 1...1.5, using: &loop.random)
        loop.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(Int64(wait * 1_000))) { [weak self] in
            self?.askForLogs()
        }
    }

    /// A page reflects every event up to `known`, and up to the creation of its newest message.
    private func takeNewest(_ messages: [JSON], upTo known: Place, _ slot: Int) {
        let created = messages.compactMap { loop.read(.created, $0) }
        if let newest = created.first, slot < badges.count { badges[slot].learn(of: newest.identity.message) }
        unopened.remove(slot)
        justLoaded[slot] = Set(created.map(\.identity.message))
        let place = max(known, created.first?.place ?? known)
        guard place != views[slot].head else { return }
        if !views[slot].held.isEmpty { formerViews.append((slot, views[slot])) }
        views[slot].skip(to: place)
    }

    /// - Returns: whether the log has been read up to where it stands.
    private func takePage(_ page: JSON, _ slot: Int, isEarly: Bool) -> Bool {
        let words = "\(person.name), the log of channel \(id(of: slot))"
        let last = Place(epoch: page["epoch"]?.intValue ?? 0, seq: page["last_seq"]?.intValue ?? 0)
        if let messages = page["messages"]?.arrayValue {
            takeNewest(messages, upTo: last, slot)
            return true
        }
        var mustReload = false
        if let standing = page["rolled_back_to"]?.intValue {
            views[slot].rollBack(to: standing)
            mustReload = person.usesWatch
        }
        if page["truncated"]?.boolValue != false { loop.violations.note(.lost, "\(words) is truncated") }
        let events = page["events"]?.arrayValue ?? []
        for event in events {
            guard let kind = event["t"]?.stringValue.flatMap(LogKind.init), let body = event["d"],
                let logged = loop.read(kind, body), let place = logged.place
            else {
                loop.violations.note(.malformed, "\(words): an entry \(LoadLoop.short(event))")
                continue
            }
            if kind == .created, slot < badges.count { badges[slot].learn(of: logged.identity.message) }
            if mayBeCounted(logged, slot) { mustReload = true }
            if !views[slot].takeLogged(place) {
                loop.violations.note(.unorderedLog, "\(words): \(place) after \(views[slot].head)")
            }
        }
        if page["has_more"]?.boolValue == true { return false }
        if !isEarly { views[slot].hasReadToEnd = true }
        if mustReload { unopened.insert(slot) }
        return !mustReload && (events.isEmpty || views[slot].head.seq >= last.seq)
    }

    /// Whether it is a reaction that a page may include already. The web client then loads the message again.
    private func mayBeCounted(_ event: LoggedEvent, _ slot: Int) -> Bool {
        [.reactionAdded, .reactionRemoved].contains(event.identity.kind)
            && justLoaded[slot]?.contains(event.identity.message) == true
    }

    private func finishCatchUp(_ slot: Int) {
        pendingLogs.removeAll { $0 == slot }
        for id in Set(views[slot].waiting.filter { mayBeCounted($0, slot) }.map(\.identity.message)) {
            _ = loop.rest.send(get("/\(id)", in: slot), to: loop.nextTarget())
        }
        justLoaded[slot] = nil
        for (event, finding) in views[slot].endCatchUp() { note(finding, of: event, slot) }
        noteSwitchIfDone()
    }
}
