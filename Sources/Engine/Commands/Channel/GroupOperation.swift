import FluxCluster
import FluxCore

/// A change of a group DM, asked for by one of its recipients.
public enum GroupOperation: Sendable, Equatable {
    /// Body: `name`, `icon` as its hash, `owner`.
    case edit
    case add(UserID)
    /// Whoever names themselves leaves.
    case remove(UserID)
}

extension GroupOperation: WireCodable {
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .edit: writer.variant(1)
        case .add(let id): writer.variant(2, id)
        case .remove(let id): writer.variant(3, id)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 1: self = .edit
        case 2: self = .add(try reader.value())
        case 3: self = .remove(try reader.value())
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}
