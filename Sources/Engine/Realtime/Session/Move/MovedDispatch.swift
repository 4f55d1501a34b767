import FluxCluster
import FluxCore

/// One dispatch of a session that moves: what its client may have to be told again.
package struct MovedDispatch: WireCodable {
    var event: StreamEvent

    init(_ event: StreamEvent) { self.event = event }

    package func encode(to writer: inout WireWriter) {
        // An older node cannot replay what it cannot name. The move fails, and the client opens a new session (I6).
        if !writer.knows(event.kind) { writer.require(.current) }
        writer.byte(event.kind.rawValue)
        writer.byteArray(event.body)
    }

    package init(from reader: inout WireReader) throws(WireError) {
        event = StreamEvent(kind: try reader.eventKind(), body: try reader.byteArray())
    }
}
