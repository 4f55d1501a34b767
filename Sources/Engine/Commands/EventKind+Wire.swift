import FluxCluster
import FluxCore

extension EventKind {
    /// The first wire version that knows this kind.
    package var since: WireVersion { WireVersion(rawValue: firstWireVersion) }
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
        try numbered()
    }
}
