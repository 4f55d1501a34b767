/// Fields that bodies of new and of edited messages share.
enum MessageFields {
    /// A nonce is a string of 1 to 25 characters or a whole number.
    static func nonce(from reader: inout BodyReader, _ json: JSON?) -> JSON? {
        switch json {
        case nil, .null:
            return nil
        case .string(let text):
            if text.isEmpty { return nil }
            guard text.unicodeScalars.count <= MessageLimits.nonce else {
                reader.refuse(
                    "nonce", code: "BASE_TYPE_MAX_LENGTH",
                    message: "Must be \(MessageLimits.nonce) or fewer in length.")
                return nil
            }
            guard !text.utf8.contains(0) else {
                reader.refuse(
                    "nonce", code: "BASE_TYPE_INVALID", message: "The text holds a character that cannot be stored.")
                return nil
            }
            return json
        case .number(.integer), .number(.unsigned):
            return json
        default:
            reader.refuse("nonce", code: "NONCE_TYPE_CONVERT", message: "Must be a string or a whole number.")
            return nil
        }
    }

    static func text(ofNonce nonce: JSON?) -> String? {
        switch nonce {
        case .string(let text): text
        case .number(.integer(let value)): String(value)
        case .number(.unsigned(let value)): String(value)
        default: nil
        }
    }

    /// Nil where the key is missing; an empty array where it is null.
    /// - Parameter flags: those that the message will have.
    static func components(from reader: inout BodyReader, flags: Int) -> JSON? {
        let isLayout = flags & MessageLimits.componentsFlag != 0
        guard let json = ComponentForm.list(from: &reader, isLayout: isLayout) else { return nil }
        if json != .array([]), json.encoded().count > MessageLimits.componentBytes {
            reader.refuse(
                "components", code: "MAX_SIZE_EXCEEDED",
                message: "Must be \(MessageLimits.componentBytes) bytes or fewer.")
        }
        return json
    }

    /// Whether a text shows nothing.
    static func isBlank(_ text: String) -> Bool {
        text.unicodeScalars.allSatisfy { $0.properties.isWhitespace }
    }
}
