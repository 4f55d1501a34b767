import FluxCore

/// Hides the message that a reply quotes from a reader without READ_MESSAGE_HISTORY (protocol 4).
enum ReplyTarget {
    private static let member = Array(#""referenced_message":{"#.utf8)

    /// A message object as `Message.write` encodes it, with `referenced_message` set to null; nil if it quotes nothing.
    /// One pass over the bytes, without parsing.
    static func removed(from body: [UInt8]) -> [UInt8]? {
        var (depth, isInString, isEscaped) = (0, false, false)
        var start: Int?
        for (index, byte) in body.enumerated() {
            if isInString {
                isInString = isEscaped || byte != UInt8(ascii: "\"")
                isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
                continue
            }
            switch byte {
            case UInt8(ascii: "\""):
                isInString = true
                if depth == 1, body[index...].starts(with: member) { start = index + member.count - 1 }
            case UInt8(ascii: "{"): depth += 1
            case UInt8(ascii: "}"):
                depth -= 1
                if depth == 1, let start { return Array(body[..<start]) + Array("null".utf8) + body[(index + 1)...] }
            default: break
            }
        }
        return nil
    }
}

extension StreamEvent {
    /// The event for readers without READ_MESSAGE_HISTORY. It is this very object unless it quotes a message.
    var withoutReplyTarget: StreamEvent {
        guard kind == .messageCreate || kind == .messageUpdate, let body = ReplyTarget.removed(from: body) else {
            return self
        }
        return with(body: body)
    }
}
