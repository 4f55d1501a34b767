import FluxCluster
import FluxCommands
import FluxCore

/// Names a connection of the voice gateway in the cluster.
struct VoiceSocketID: WireStruct, Equatable {
    var node: NodeID
    var loop: UInt8
    var number: UInt64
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
    enum Tag: UInt8, CaseIterable {
        case identify = 1
        case message, closed, leaving
    }

    func encode(to writer: inout WireWriter) {
        writer.value(socket)
        writer.value(hostID)
        writer.value(userID)
        switch content {
        case .identify(let token, let resuming): writer.variant(Tag.identify, token, resuming)
        case .message(let op, let body): writer.variant(Tag.message, op, body)
        case .closed: writer.variant(Tag.closed)
        case .leaving: writer.variant(Tag.leaving)
        }
    }

    init(from reader: inout WireReader) throws(WireError) {
        (socket, hostID, userID) = (try reader.value(), try reader.value(), try reader.value())
        switch try reader.numbered() as Tag {
        case .identify: content = .identify(token: try reader.string(), resuming: try reader.bool())
        case .message: content = .message(op: try reader.signed(), try reader.value())
        case .closed: content = .closed
        case .leaving: content = .leaving
        }
    }
}

extension MediaSignal: WireCodable {
    enum Tag: UInt8, CaseIterable {
        case message = 1
        case close
    }

    public func encode(to writer: inout WireWriter) {
        switch self {
        case .message(let op, let body): writer.variant(Tag.message, op, body)
        case .close(let code, let reason): writer.variant(Tag.close, code, reason)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.numbered() as Tag {
        case .message: self = .message(op: try reader.signed(), try reader.value())
        case .close: self = .close(code: try reader.unsigned(), reason: try reader.string())
        }
    }
}
