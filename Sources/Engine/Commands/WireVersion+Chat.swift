import FluxCluster
import FluxCore

/// The wire versions of the chat. docs/internals/wire.md lists what each one added.
extension WireVersion {
    package static let v2 = WireVersion(rawValue: 2)
    package static let v3 = WireVersion(rawValue: 3)
    package static let v4 = WireVersion(rawValue: 4)
    package static let v5 = WireVersion(rawValue: 5)
    package static let v6 = WireVersion(rawValue: 6)
    package static let v7 = WireVersion(rawValue: 7)
    package static let v8 = WireVersion(rawValue: 8)
    package static let v9 = WireVersion(rawValue: 9)
    package static let v10 = WireVersion(rawValue: 10)
    package static let v11 = WireVersion(rawValue: 11)
    package static let v12 = WireVersion(rawValue: 12)
    package static let v13 = WireVersion(rawValue: 13)

    package static let voice = v4
    /// Streams know who lacks READ_MESSAGE_HISTORY.
    package static let hiddenHistory = v5
    /// Events say whom they mention, and sessions can watch channels.
    package static let watch = v7
    package static let forums = v8
    /// A guild's snapshot says which threads' read states a session may be shown, and whether its owner is new.
    package static let readThreads = v8
    package static let retention = v9
}

extension EventKind {
    /// The first wire version that knows this kind.
    package var since: WireVersion {
        if rawValue > Self.readReceiptsUpdate.rawValue { return .v13 }
        if rawValue > Self.channelHistoryUpdate.rawValue { return .v11 }
        if rawValue > Self.guildJoinRequestDelete.rawValue { return .v9 }
        if rawValue > Self.memberListUpdate.rawValue { return .v8 }
        if rawValue > Self.guildStickersUpdate.rawValue { return .v7 }
        if rawValue > Self.stageInstanceDelete.rawValue { return .v6 }
        if rawValue >= Self.voiceRefusal.rawValue { return .v4 }
        return rawValue >= Self.threadCreate.rawValue ? .v3 : .oldest
    }
}
