import FluxCluster
import FluxCore

/// An operation on a guild's stickers (protocol 5.4).
public enum StickerOperation: Sendable, Equatable {
    case list
    case get(Snowflake)
    /// Body: `name`, `tags`, `description`. The edge has drawn the id and stored the picture under it.
    case create(Snowflake, Sticker.Format)
    /// Body: as for `create`, in part.
    case update(Snowflake)
    case delete(Snowflake)

    var isRead: Bool {
        switch self {
        case .list, .get: true
        case .create, .update, .delete: false
        }
    }
}

extension StickerOperation: WireCodable {
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .list: writer.variant(1)
        case .get(let id): writer.variant(2, id)
        case .create(let id, let format): writer.variant(3, id, format.rawValue)
        case .update(let id): writer.variant(4, id)
        case .delete(let id): writer.variant(5, id)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 1: self = .list
        case 2: self = .get(try reader.value())
        case 3:
            let id: Snowflake = try reader.value()
            guard let format = Sticker.Format(rawValue: try reader.signed()) else { throw .malformed("no format") }
            self = .create(id, format)
        case 4: self = .update(try reader.value())
        case 5: self = .delete(try reader.value())
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}
