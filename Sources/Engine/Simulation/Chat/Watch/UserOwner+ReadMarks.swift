import FluxCore
import FluxRealtime
import FluxStore

/// How far a watching client's user has read in guilds' channels. As in production, a mark is published at once and written behind, so
/// its row, its event or both may be lost with this owner.
extension UserOwner {
    /// An ack. An id from the future is cut to the channel's newest message.
    func acknowledge(_ ack: ReadAck, from session: ChatSession) {
        guard ack.messageID > .lowest(atMilliseconds: node.timestamp.milliseconds) else { return tell(ack, session) }
        node.askOwner(of: ack.channelID) { owner, respond in
            respond(owner.state.lastMessageID)
        } _: { [self] (newest: MessageID?) in
            guard let newest else { return }
            var ack = ack
            ack.messageID = min(ack.messageID, newest)
            tell(ack, session)
        }
    }

    private func tell(_ ack: ReadAck, _ session: ChatSession) {
        guard mark(ack) else { return }
        let body: JSON = [
            "channel_id": JSON(ack.channelID), "message_id": JSON(ack.messageID), "manual": .bool(ack.isManual),
        ]
        guard world.bug != .acksBypassRouter else {
            return session.node.perform { session.receive(StreamEvent(kind: .messageAck, body: body.encoded())) }
        }
        emit(.messageAck, body: body.encoded(), version: version)
    }

    /// Offers a mark to the sessions that have missed its cause.
    func repeatMark(in channel: ChannelID) {
        guard let mark = readMarks[channel] else { return }
        let body: JSON = ["channel_id": JSON(channel), "message_id": JSON(mark.messageID)]
        emit(.messageAck, body: body.encoded(), audience: .nobody, version: version)
    }

    /// Publishes all marks, once, for the sessions that have followed an earlier owner.
    func correctMarks() {
        guard !hasCorrectedMarks, world.clients[ChatClient.number(of: userID)].watch != nil else { return }
        hasCorrectedMarks = true
        let marks = OwnerMarks(readMarks.mapValues { ($0.messageID, $0.version) })
        emit(.messageAck, body: marks.body, audience: .nobody, version: version)
    }

    /// Moves a mark: only forward, unless by hand. - Returns: whether it has moved.
    @discardableResult
    func mark(_ ack: ReadAck, isStored: Bool = false) -> Bool {
        let (channel, former) = (ack.channelID, readMarks[ack.channelID])
        guard isActive, ack.isManual || ack.messageID > former?.messageID ?? MessageID(0) else { return false }
        let (next, sentAt) = ((former?.version ?? 0) + 1, ack.messageID.timestampMilliseconds)
        let version = isStored && next <= sentAt ? sentAt : max(next, sentAt, node.timestamp.milliseconds)
        let mark = StoredMark(
            messageID: ack.messageID, version: version, rewoundAt: ack.isManual ? version : former?.rewoundAt ?? 0)
        readMarks[channel] = mark
        if isStored, next <= sentAt {
            unstoredMarks.remove(channel)
            return true
        }
        unstoredMarks.insert(channel)
        write(mark, in: channel)
        return true
    }

    /// A failed write is retried until a later mark replaces it.
    private func write(_ mark: StoredMark, in channel: ChannelID) {
        let state = ReadState(
            userID: userID, channelID: channel, lastMessageID: mark.messageID, mentionCount: 0,
            updatedAt: node.timestamp)
        let change = Change.counter(
            CounterKey(kind: 1, userID, channel), .setReadState(state, version: mark.version, rewoundAt: mark.rewoundAt)
        )
        let ended = { [weak self] (result: LaneOutcome.Result) in
            guard let self, readMarks[channel]?.version == mark.version, result != .lost else { return }
            if result == .committed { unstoredMarks.remove(channel) }
            guard result != .committed, world.bug != .failedMarkNotRetried else { return }
            node.schedule(in: 1_000) { [weak self] in
                if let self, isActive, readMarks[channel]?.version == mark.version { write(mark, in: channel) }
            }
        }
        do { try node.commit(change, slot: slot, epoch: epoch, ended) } catch { ended(.withdrawn) }
    }

    /// As `open`, with the read states: the stored ones, or those still being stored where they are newer.
    func openWithReadStates(_ respond: @escaping (UserSnapshot?) -> Void) {
        open { [self] snapshot in
            guard let snapshot else { return respond(nil) }
            let unstored = unstoredMarks
            world.read(for: node) { [userID] in
                $0.readStates(of: userID)
            } _: { [self] stored in
                guard isActive, let stored else { return respond(nil) }
                var snapshot = snapshot
                snapshot.readStates = stored.mapValues(\.state)
                for (channel, mark) in readMarks.sorted(by: { $0.key < $1.key })
                where mark.version > stored[channel]?.version ?? 0 {
                    // A stored mark in a guild that the user has left is not listed.
                    guard stored[channel] != nil || unstored.union(unstoredMarks).contains(channel) else { continue }
                    var shown = ReadAck(channelID: channel, messageID: mark.messageID)
                    if let row = stored[channel], row.version > mark.rewoundAt, row.state.messageID > mark.messageID {
                        shown.messageID = row.state.messageID
                        self.mark(shown, isStored: true)
                    }
                    snapshot.readStates[channel] = shown
                    repeatMark(in: channel)
                }
                respond(snapshot)
            }
        }
    }
}

extension ChatNode {
    /// Sessions report their marks in the order of a hash table. They are sorted, so that a seed repeats.
    func noteLost(_ mark: SentMark, by author: UserID) {
        lostMarks.append((author, mark.channelID, mark.messageID))
        guard lostMarks.count == 1 else { return }
        schedule(in: 0) { [unowned self] in
            for lost in exchange(&lostMarks, with: []).sorted(by: <) {
                noteSent(lost.id, in: lost.channel, by: lost.author)
            }
        }
    }

    /// A moment later, the author's owner learns of a message.
    func noteSent(_ id: MessageID, in channel: ChannelID, by author: UserID, isStored: Bool = false) {
        schedule(in: 100) { [unowned self] in
            tell(author) { user in
                guard user.isActive, isStored || user.readMarks[channel]?.messageID != id else { return }
                user.mark(ReadAck(channelID: channel, messageID: id), isStored: isStored)
                user.repeatMark(in: channel)
            } _: { _ in
            }
        }
    }
}
