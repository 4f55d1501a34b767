import FluxCore
import FluxStore

/// The body of op 102 (protocol 10.7).
public struct WatchRequest: Sendable, Equatable {
    private static let nonceLimit = 32

    let channels: [ChannelID]
    let nonce: String?

    /// Nil if it is malformed or beyond a limit.
    init?(_ body: JSON) {
        guard let channels = body["channels"].flatMap(Self.channels) else { return nil }
        self.channels = channels
        nonce = body["nonce"]?.stringValue
        guard nonce.map({ $0.utf8.count <= Self.nonceLimit }) ?? body["nonce"]?.isNull ?? true else { return nil }
    }

    /// Reads a list of channels to watch; nil if it is malformed or too long.
    public static func channels(_ list: JSON) -> [ChannelID]? {
        guard let values = list.arrayValue, values.count <= WatchList.limit else { return nil }
        let channels = values.compactMap(\.snowflakeValue)
        return channels.count == values.count ? channels : nil
    }
}

/// A session's part in watching channels. The decisions are `WatchRouter`'s.
extension Session {
    /// Answers op 102. Nothing may precede READY, so until then the last request waits.
    func watch(_ request: WatchRequest) {
        guard let watchList else { return }
        if phase == .opening {
            earlyWatch = request
        } else {
            dispatch(loop.registry.watching.watch(request.channels, nonce: request.nonce, for: watchList))
        }
    }

    /// Takes the person's notification settings from their part of READY.
    func readNotificationSettings(in opening: UserOpening) {
        guard let watchList else { return }
        for entry in opening.entries(of: PersonalTable.guildSettings.name) {
            loop.registry.watching.setNotifications(entry, for: watchList)
        }
    }

    /// Prepares the subscription to a guild whose snapshot is here.
    /// - Parameters:
    ///   - ready: nil if the guild comes after READY.
    ///   - outdated: the channels that need a recount, if Postgres was asked after the snapshot.
    func prepareWatching(_ id: GuildID, _ guild: GuildOpening, ready: ReadyCounts?, outdated: Set<ChannelID>?) {
        guard let watchList else { return }
        var mentions = guild.mentions
        if let outdated { mentions.channels.removeAll { !outdated.contains($0) } }
        var opening = WatchOpening(
            roles: guild.roles, isLarge: guild.hasLazyMembers, mentions: mentions,
            isFresh: ready?.isFresh == true)
        opening.isAfterReady = ready == nil
        opening.outdated = outdated?.sorted()
        opening.epoch = guild.position.epoch
        if let ready {
            opening.countedUpTo = ready.countedUpTo
            opening.tailHeads = ready.tailHeads
            opening.readStates = { ready.readStates }
            // A new owner does not name a channel whose last mention was deleted.
            for state in ready.isFresh && !guild.mentions.isOwnerNew ? [:] : ready.readStates
            where state.value.mentionCount > 0 && guild.showsReadState(of: state.key) {
                opening.recounts.append(.start(of: state.key))
            }
        }
        loop.registry.watching.open(id, opening, for: watchList)
    }
}

/// The read states that a READY showed, and how far they can be trusted.
final class ReadyCounts {
    let isFresh: Bool
    /// As in `WatchOpening`.
    let countedUpTo: MessageID
    let tailHeads: [ChannelID: SequenceNumber]
    private let opening: UserOpening
    /// Parsed at most once, and only if a guild needs them.
    private(set) lazy var readStates = Dictionary(
        opening.entries(of: "read_state").compactMap { ReadAck($0) }.map { ($0.channelID, $0) }
    ) { first, _ in first }

    /// - Parameter countedUpTo: nil if some counts could not be made.
    init(_ opening: UserOpening, age: UInt64, countedUpTo: MessageID?, tailHeads: [ChannelID: SequenceNumber]) {
        self.tailHeads = tailHeads
        self.opening = opening
        self.countedUpTo = countedUpTo ?? MessageID(0)
        isFresh = age < WatchOpening.freshness && countedUpTo != nil
    }
}

extension UserOpening {
    func entries(of section: String) -> [JSON] {
        sections.first { $0.name == section }.flatMap { try? JSON.parse($0.json) }?["entries"]?.arrayValue ?? []
    }
}
