import FluxCore

/// One source of one person. It exists while it is sent or wanted, so a receiver may come first, and outlast the sender's connection.
final class Feed {
    let track: Track
    /// The sender's streams: one for sound, and one for each size of a video.
    var layers: [Inlet] = []
    var outlets: [Outlet] = []
    var demand = VideoDemand()

    init(_ track: Track) { self.track = track }

    /// The layers that a receiver can have. A sender drops its larger ones when its own line or processor is short.
    var liveLayers: [Inlet] {
        guard let newest = layers.compactMap({ $0.newest?.at }).max() else { return [] }
        let live = layers.filter { $0.isAllowed && $0.newest.map { newest - $0.at < 1_500_000 } == true }
        // A larger layer is offered when its cost is known.
        return live.filter { $0 === live.first || $0.bitrates[0] > 0 }
    }

    func tick(at now: Microseconds) {
        if !track.source.isVideo {
            layers.first?.checkSpeech(at: now)
        } else if demand.review(at: now) {
            tellDemand()
        }
    }

    func tellDemand() {
        guard let height = demand.height else { return }
        layers.first?.sender.tell(.demand, ["source": .string(track.source.rawValue), "height": JSON(height)])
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
    var encoders: [UserID: EncoderPeer] = [:]
    var voices = Voices()
    /// The participants whose marks the room was told.
    private var marked: Set<UserID> = []

    init(_ id: ChannelID) { self.id = id }

    var isEmpty: Bool { participants.isEmpty && encoders.isEmpty }

    func add(_ participant: Participant) {
        participants[participant.user] = participant
        for bot in bots { bot.participant.tell(.clientsConnect, ["user_ids": [JSON(participant.user)]]) }
        announceMark(of: participant)
    }

    func remove(_ participant: Participant) {
        participants[participant.user] = nil
        participant.wantsPriority = false
        participant.disconnect()
        marked.remove(participant.user)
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
        (feed.layers, feed.demand) = ([], VideoDemand())
        voices.remove(feed)
        for outlet in feed.outlets { outlet.pause() }
        if feed.outlets.isEmpty { feeds[feed.track] = nil }
    }

    func unsubscribe(_ outlet: Outlet) {
        let feed = outlet.feed
        feed.outlets.removeAll { $0 === outlet }
        if feed.outlets.isEmpty, feed.layers.isEmpty { feeds[feed.track] = nil }
    }

    func announceMark(of participant: Participant) {
        let isShown = !participant.grant.isSuppressed || participants.count < Self.smallRoom
        guard marked.remove(participant.user) != nil || isShown else {
            if participant.browser != nil { participant.showMark(of: participant) }
            return
        }
        if isShown || participant.mark.grade != .good { marked.insert(participant.user) }
        for other in participants.values where other.browser != nil { other.showMark(of: participant) }
    }

    func announcePriority(of participant: Participant) {
        for other in participants.values where other.browser != nil { other.showPriority(of: participant) }
    }

    /// Tells a browser what it has missed before its offer, or while its socket was away.
    func brief(_ newcomer: Participant) {
        for other in marked.union([newcomer.user]).compactMap({ participants[$0] }) {
            newcomer.showMark(of: other)
            if other.hasPriority { newcomer.showPriority(of: other) }
        }
        for source in [MediaSource.camera, .screen] { feeds[Track(source: source, user: newcomer.user)]?.tellDemand() }
    }
}
