import FluxCore

/// One source of one person. It exists while it is sent or wanted, so a receiver may come first, and outlast the sender's connection.
final class Feed {
    let track: Track
    /// The sender's streams: one for sound, and one for each size of a video.
    var layers: [Inlet] = []
    var outlets: [Outlet] = []

    init(_ track: Track) { self.track = track }

    /// The layers that a receiver can have. A sender drops its larger ones when its own line or processor is short.
    var liveLayers: [Inlet] {
        guard let newest = layers.compactMap({ $0.newest?.at }).max() else { return [] }
        let live = layers.filter { $0.isAllowed && $0.newest.map { newest - $0.at < 1_500_000 } == true }
        // A larger layer is offered when its cost is known.
        return live.filter { $0 === live.first || $0.bitrates[0] > 0 }
    }
}

/// The participants and feeds of a voice channel or a call.
final class Room {
    /// In a larger room, the marks of those who only listen are told to nobody else.
    private static let smallRoom = 100

    let id: ChannelID
    private(set) var participants: [UserID: Participant] = [:]
    private(set) var feeds: [Track: Feed] = [:]
    /// Bots do not subscribe; they hear every microphone.
    var bots: [BotPeer] = []
    /// The participants whom the room was told to be on a line that is not good.
    private var troubled: Set<UserID> = []

    init(_ id: ChannelID) { self.id = id }

    func add(_ participant: Participant) {
        participants[participant.user] = participant
        for bot in bots { bot.participant.tell(.clientsConnect, ["user_ids": [JSON(participant.user)]]) }
    }

    func remove(_ participant: Participant) {
        participants[participant.user] = nil
        participant.disconnect()
        for bot in bots { bot.forget(participant) }
    }

    func feed(_ source: MediaSource, of user: UserID) -> Feed {
        let track = Track(source: source, user: user)
        let feed = feeds[track] ?? Feed(track)
        feeds[track] = feed
        return feed
    }

    func stopSending(_ feed: Feed) {
        feed.layers.first?.endSpeech()
        feed.layers = []
        for outlet in feed.outlets { outlet.pause() }
        if feed.outlets.isEmpty { feeds[feed.track] = nil }
    }

    func unsubscribe(_ outlet: Outlet) {
        let feed = outlet.feed
        feed.outlets.removeAll { $0 === outlet }
        if feed.outlets.isEmpty, feed.layers.isEmpty { feeds[feed.track] = nil }
    }

    func announceMark(of participant: Participant) {
        let wasTold = troubled.remove(participant.user) != nil
        guard wasTold || participant.grant.speaks || participants.count < Self.smallRoom else {
            if participant.browser != nil { participant.showMark(of: participant) }
            return
        }
        if participant.mark.grade != .good { troubled.insert(participant.user) }
        for other in participants.values where other.browser != nil { other.showMark(of: participant) }
    }

    func showMarks(to newcomer: Participant) {
        for user in troubled { participants[user].map(newcomer.showMark) }
    }

    /// Lets only the loudest microphones through, so that the cost of a full room grows with its size, and not with the square.
    func chooseVoices(at now: Microseconds) {
        var microphones: [(inlet: Inlet, loudness: Int)] = []
        for feed in feeds.values where feed.track.source == .microphone {
            if let inlet = feed.layers.first, inlet.isAllowed { microphones.append((inlet, inlet.loudness(at: now))) }
        }
        if microphones.count > MediaLimits.voices { microphones.sort { $0.loudness > $1.loudness } }
        for (rank, microphone) in microphones.enumerated() { microphone.inlet.isDrowned = rank >= MediaLimits.voices }
    }
}
