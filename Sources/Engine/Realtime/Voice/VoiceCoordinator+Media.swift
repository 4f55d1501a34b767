import FluxCluster
import FluxCore
import NIOCore

/// The coordinator between the voice gateway's sockets and the media engine.
extension VoiceCoordinator {
    /// Gives a participant a seat, or brings its grant up to date.
    func seat(_ state: VoiceState) {
        guard let channelID = state.channelID, let channel = venue.channel(channelID) else { return }
        let rights = try? venue.voiceRights(of: state.userID, in: channelID)
        var grant = state.grant(bitrate: channel.bitrate)
        grant.mayTakePriority = rights?.permissions.contains(.prioritySpeaker) == true
        guard let seat = seats[state.userID] else {
            // Swift's default generator is the kernel's secure one.
            seats[state.userID] = VoiceSeat(
                place: MediaSeat(room: channelID, user: state.userID), secret: .random(in: 0 ... .max), grant: grant,
                mayBeAFK: rights?.isBot == false && channel.kind == .voice)
            return
        }
        seats[state.userID]?.grant = grant
        if seat.hasMedia, seat.grant != grant { media?.change(seat.place, to: grant) }
    }

    /// Ends a seat's media, socket and token.
    func unseat(_ userID: UserID) {
        guard let seat = seats.removeValue(forKey: userID) else { return }
        if seat.hasMedia { media?.remove(seat.place) }
        if let socket = seat.socket { loop.services.voiceRelay.close(socket, .disconnected) }
    }

    /// Sends VOICE_SERVER_UPDATE, if the seat of this announced state waits for one.
    func inviteIfNeeded(_ state: VoiceState) {
        guard let seat = seats[state.userID], seat.needsInvitation, seat.place.room == state.channelID,
            table.states[state.userID]?.session == state.session
        else { return }
        seats[state.userID]?.needsInvitation = false
        let (host, token) = (
            venue.voiceHost,
            VoiceToken(node: loop.services.system.identity.id, userID: state.userID, secret: seat.secret)
        )
        let body: JSON = [
            "token": .string(token.text), "guild_id": host.isGuild ? JSON(host.id) : .null,
            "channel_id": JSON(seat.place.room),
            "session_id": .string(state.session.description),
        ]
        venue.invite(state.userID, body: body.encoded())
    }

    /// - Returns: false if the socket has no seat here.
    func receive(_ frame: VoiceFrame) -> Bool {
        guard let seat = seats[frame.userID] else { return false }
        switch frame.content {
        case .identify(let token, let resuming):
            guard VoiceToken(token)?.secret == seat.secret else { return false }
            admit(frame, to: seat, resuming: resuming)
        case _ where seat.socket != frame.socket: return false
        case .message(let op, let body): media?.receive(op: op, body, from: seat.place)
        case .closed:
            seats[frame.userID]?.socket = nil
            seats[frame.userID]?.detachedAt = loop.now
        case .leaving: inviteAgain(frame.userID)
        }
        return true
    }

    private func admit(_ frame: VoiceFrame, to seat: VoiceSeat, resuming: Bool) {
        let relay = loop.services.voiceRelay
        if let former = seat.socket { relay.close(former, .disconnected) }
        seats[frame.userID]?.socket = frame.socket
        seats[frame.userID]?.detachedAt = nil
        seats[frame.userID]?.awaitsBot = false
        noteSocket(on: frame.socket.node, of: seat.place)
        media?.admit(seat.place, grant: seat.grant, resuming: resuming) { [index = loop.index] signal in
            guard !relay.send(signal, to: frame.socket) else { return }
            relay.mesh.run(on: index) { $0.voice[frame.hostID]?.lose(frame.socket, of: frame.userID) }
        }
    }

    /// Signals may have been lost with the link, so the clients behind it connect afresh.
    func linkWasLost(to node: NodeID) {
        for (userID, seat) in seats where seat.socket?.node == node { lose(seat.socket, of: userID) }
    }

    private func lose(_ socket: VoiceSocketID?, of userID: UserID) {
        guard let seat = seats[userID], seat.socket == socket else { return }
        if seat.botNode == nil { inviteAgain(userID) } else { awaitBot(userID) }
    }

    /// Holds back the invitation of a bot whose socket has probably died. Its media go on meanwhile.
    /// discord.py pauses and then asks by itself, and an invitation during that pause makes it stop playing.
    func awaitBot(_ userID: UserID) {
        guard let seat = seats[userID], !seat.awaitsBot else { return }
        seats[userID]?.awaitsBot = true
        seats[userID]?.needsInvitation = false
        loop.executor.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(VoiceSeat.botPause)) {
            if let later = self.seats[userID], later.secret == seat.secret, later.awaitsBot { self.inviteAgain(userID) }
        }
    }

    private func inviteAgain(_ userID: UserID) {
        unseat(userID)
        if let state = table.states[userID] { set(state) }
    }

    func endDetachedMedia() {
        for (userID, seat) in seats {
            guard let since = seat.detachedAt, loop.now >= since + VoiceSeat.resumeTime else { continue }
            seats[userID]?.detachedAt = nil
            media?.remove(seat.place)
        }
    }
}
