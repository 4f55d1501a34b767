import FluxCluster
import FluxCore

/// The channels that a question about a member's permissions covers. Threads count as channels.
public enum ChannelScope: WireCodable, Sendable, Equatable {
    case none
    case one(ChannelID)
    /// Without most archived threads and posts. Access to them follows from their channel's, and from a private thread's members.
    case all

    public func encode(to writer: inout WireWriter) {
        switch self {
        case .none: writer.byte(0)
        case .one(let id):
            writer.byte(1)
            writer.value(id)
        case .all: writer.byte(2)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 0: self = .none
        case 1: self = .one(try reader.value())
        case 2: self = .all
        case let number: throw .unknownCase(UInt64(number))
        }
    }
}
