/// A frame as a client writes it, with everything open to be written wrongly.
package struct ClientFrame: Sendable {
    package var opcode: UInt8
    package var payload: [UInt8]
    package var isFinal: Bool
    package var reserved: UInt8
    package var key: [UInt8]?
    /// The form of the length: nil for the shortest, 126 or 127 to force one.
    package var lengthForm: UInt8?

    package init(
        opcode: UInt8, payload: [UInt8] = [], isFinal: Bool = true, reserved: UInt8 = 0,
        key: [UInt8]? = [0x12, 0xA4, 0x5B, 0xFE], lengthForm: UInt8? = nil
    ) {
        self.opcode = opcode
        self.payload = payload
        self.isFinal = isFinal
        self.reserved = reserved
        self.key = key
        self.lengthForm = lengthForm
    }

    package static func text(_ text: String) -> ClientFrame { ClientFrame(opcode: 1, payload: Array(text.utf8)) }

    package static func close(_ code: UInt16?, reason: String = "") -> ClientFrame {
        let number = code.map { [UInt8($0 >> 8), UInt8($0 & 0xFF)] } ?? []
        return ClientFrame(opcode: 8, payload: number + Array(reason.utf8))
    }

    package var bytes: [UInt8] {
        var bytes = [(isFinal ? 0x80 : 0) | reserved << 4 | opcode]
        let form = lengthForm ?? (payload.count < 126 ? UInt8(payload.count) : payload.count <= 0xFFFF ? 126 : 127)
        bytes.append((key == nil ? 0 : 0x80) | form)
        let lengthBytes = form == 126 ? 2 : form == 127 ? 8 : 0
        for index in (0..<lengthBytes).reversed() {
            bytes.append(UInt8(truncatingIfNeeded: payload.count >> (8 * index)))
        }
        guard let key else { return bytes + payload }
        return bytes + key + payload.enumerated().map { $1 ^ key[$0 % 4] }
    }
}
