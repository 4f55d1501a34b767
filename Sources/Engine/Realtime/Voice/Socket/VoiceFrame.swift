import FluxCluster
import FluxCommands
import FluxCore

/// Names a connection of the voice gateway in the cluster.
struct VoiceSocketID: Equatable {
    var node: NodeID
    var loop: UInt8
    var number: UInt64
}

extension VoiceSocketID: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(node)
        writer.byte(loop)
        writer.unsigned(number)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(node: try reader.value(), loop: try reader.byte(), number: try reader.unsigned())
    }
}

/// News of a socket for its host.
struct VoiceFrame: Equatable {
    enum Content: Equatable {
        case identify(token: String, resuming: Bool)
        case message(op: Int, JSON)
        case closed
        /// The socket cannot go on, and its client needs a new invitation.
        case leaving
    }

    var socket: VoiceSocketID
    var hostID: Snowflake
    var userID: UserID
    var content: Content

    func with(_ content: Content) -> VoiceFrame {
        VoiceFrame(socket: socket, hostID: hostID, userID: userID, content: content)
    }
}

extension VoiceFrame: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(socket)
        writer.value(hostID)
        writer.value(userID)
        switch content {
        case .identify(let token, let resuming): writer.variant(1, token, resuming)
        case .message(let op, let body): writer.variant(2, op, body)
        case .closed: writer.variant(3)
        case .leaving: writer.variant(4)
        }
    }

    init(from reader: inout WireReader) throws(WireError) {
        (socket, hostID, userID) = (try reader.value(), try reader.value(), try reader.value())
        switch try reader.byte() {
        case 1: content = .identify(token: try reader.string(), resuming: try reader.bool())
        case 2: content = .message(op: try reader.signed(), try reader.value())
        case 3: content = .closed
        case 4: content = .leaving
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}

extension MediaSignal: WireCodable {
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .message(let op, let body): writer.variant(1, op, body)
        case .close(let code, let reason): writer.variant(2, code, reason)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 1: self = .message(op: try reader.signed(), try reader.value())
        case 2: self = .close(code: try reader.unsigned(), reason: try reader.string())
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}
