import FluxCluster

/// Simulates traffic between two builds (I10). Even-numbered nodes are one wire version ahead and send data that the others do not know.
/// Every so many messages between nodes, one is encoded as the sender's build would, and arrives as the receiver decoded it.
struct MixedWire: Sendable {
    /// All of them would cost as much again as the rest of the simulation.
    private static let interval = 64

    private var count = 0
    /// The messages that were decoded incorrectly.
    private(set) var misreadings: [String] = []

    /// Forgets what was found, as it has been reported.
    mutating func takeMisreadings() -> [String] {
        defer { misreadings = [] }
        return misreadings
    }

    /// Returns a message as its receiver decodes it.
    mutating func carry<Message: WireCodable & Equatable>(_ message: Message, from sender: NodeID) -> Message {
        count += 1
        guard count % Self.interval == 0 else { return message }
        return read(message, spokenIn: sender.rawValue.isMultiple(of: 2) ? .next : .own)
    }

    /// Writes a message and reads it.
    mutating func read<Message: WireCodable & Equatable>(_ message: Message, spokenIn dialect: WireDialect) -> Message {
        // The newest version that the two builds share.
        var reader = WireReader(message.encoded(version: .current, dialect: dialect), version: .current)
        do throws(WireError) {
            let heard: Message = try reader.value()
            if heard == message { return heard }
            misreadings.append("a \(Message.self) was read as something else")
        } catch {
            misreadings.append("a \(Message.self) could not be read: \(error)")
        }
        return message
    }
}
