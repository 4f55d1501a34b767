import FluxCluster
import FluxCore

/// A node's periodic report that it follows a stream, under this registration and up to this position.
///
/// A short cut can swallow a stream's last events together with its head. If nothing follows, only this position reveals the gap (I6).
package struct RelayClaim: WireCodable, Equatable {
    package var key: StreamKey
    package var registration: UInt64
    package var position: StreamPosition

    package init(key: StreamKey, registration: UInt64, position: StreamPosition) {
        self.key = key
        self.registration = registration
        self.position = position
    }

    package func encode(to writer: inout WireWriter) {
        writer.value(key)
        writer.unsigned(registration)
        writer.value(position)
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self.init(key: try reader.value(), registration: try reader.unsigned(), position: try reader.value())
    }
}
