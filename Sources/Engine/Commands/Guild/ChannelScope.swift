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
        case .none: writer.variant(0)
        case .one(let id): writer.variant(1, id)
        case .all: writer.variant(2)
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
