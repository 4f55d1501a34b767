import FluxCluster
import FluxCore

extension EventKind {
    /// The first wire version that knows this kind.
    package var since: WireVersion {
        if rawValue > Self.channelHistoryUpdate.rawValue { return .v11 }
        if rawValue > Self.guildJoinRequestDelete.rawValue { return .v9 }
        if rawValue > Self.memberListUpdate.rawValue { return .v8 }
        if rawValue > Self.guildStickersUpdate.rawValue { return .v7 }
        if rawValue > Self.stageInstanceDelete.rawValue { return .v6 }
        if rawValue >= Self.voiceRefusal.rawValue { return .v4 }
        return rawValue >= Self.threadCreate.rawValue ? .v3 : .oldest
    }
}

extension WireWriter {
    /// Whether the reader knows this kind of event.
    package func knows(_ kind: EventKind) -> Bool {
        version >= kind.since
    }

    /// The number of an event's kind. An unknown number would cost the reader its whole frame, so a harmless one stands in.
    package mutating func eventKind(_ kind: EventKind) {
        byte((knows(kind) ? kind : .typingStart).rawValue)
    }
}

extension WireReader {
    /// The number of an event's kind.
    package mutating func eventKind() throws(WireError) -> EventKind {
        let number = try byte()
        guard let kind = EventKind(rawValue: number) else { throw .unknownCase(UInt64(number)) }
        return kind
    }
}
