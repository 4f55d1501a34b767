import FluxCore

/// Keeps the read marks of people's sessions equal to those of the user's owner, whether or not they watch channels (I12).
extension WatchRouter {
    /// Follows a MESSAGE_ACK of the user's stream. The session has got it, unless it is for nobody.
    func followAck(_ event: StreamEvent, for subscriber: any StreamSubscriber) {
        guard let shown = subscriber.readMarks else { return }
        let (body, list) = (event.json, subscriber.watchList)
        if let marks = OwnerMarks(body: body) { return correct(shown, of: subscriber, by: marks) }
        guard let ack = ReadAck(body) else { return }
        // A mark that only those sessions need which have missed its cause.
        if event.audience == .nobody {
            guard !shown.hasRead(ack.messageID, in: ack.channelID) else {
                // The owner keeps it even if its message is retracted, as it may be after `onLostMark`.
                return shown.recentMarks.append(ack.messageID, in: ack.channelID, by: .ack)
            }
            // Without `watch`, nothing would restore the count that an ack clears. Such a session gets all its own messages.
            if list != nil || shown.rewound[ack.channelID] != nil {
                subscriber.receive(StreamEvent(kind: event.kind, body: event.body))
            }
            // Nobody waits for its commit, so the session repeats it if the owner dies. That would bring back the mark of a group that was left.
            if !ack.isManual, isOfGuild(ack, list) { shown.mark(ack.messageID, in: ack.channelID, by: .ownMessage) }
        }
        record(ack, for: subscriber)
    }

    /// Sets each mark that differs to the owner's. An ack's event and its row travel apart, so either may be lost.
    private func correct(_ shown: SessionMarks, of subscriber: any StreamSubscriber, by marks: OwnerMarks) {
        let (ownMarks, list) = (shown.ownMarks, subscriber.watchList)
        for (channel, kept) in marks.differences(from: shown) {
            if let own = ownMarks.first(where: { $0.channelID == channel && $0.messageID > kept }) {
                onLostMark(subscriber.userID, own)
                // If its message is retracted, the owner's mark counts.
                if kept != MessageID(0) { shown.mark(kept, in: channel, by: .ack) }
                continue
            }
            let ack = ReadAck(channelID: channel, messageID: kept, isManual: true)
            subscriber.receive(.correctedMark(kept, in: channel))
            record(ack, for: subscriber)
            guard let list, !isOfGuild(ack, list) else { continue }
            // It may be a thread, of which the loop knows only those that have had an event.
            for guild in list.orderedGuilds { recounts.search(.mentioned, for: guild) }
        }
    }

    private func record(_ ack: ReadAck, for subscriber: any StreamSubscriber) {
        if let list = subscriber.watchList { return acknowledged(ack, for: list) }
        subscriber.readMarks?.mark(ack.messageID, in: ack.channelID, by: ack.isManual ? .manualAck : .ack)
    }

    private func isOfGuild(_ ack: ReadAck, _ list: WatchList?) -> Bool {
        list?.guilds.values.contains { $0.has(ack) } ?? false
    }
}
