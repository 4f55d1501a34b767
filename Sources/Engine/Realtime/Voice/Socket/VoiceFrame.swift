import FluxCluster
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
        case .identify(let token, let resuming):
            writer.byte(1)
            writer.string(token)
            writer.bool(resuming)
        case .message(let op, let body):
            writer.byte(2)
            writer.signed(op)
            writer.value(body)
        case .closed: writer.byte(3)
        case .leaving: writer.byte(4)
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
        case .message(let op, let body):
            writer.byte(1)
            writer.signed(op)
            writer.value(body)
        case .close(let code, let reason):
            writer.byte(2)
            writer.unsigned(code)
            writer.string(reason)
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
