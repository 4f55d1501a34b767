import CZlib
import FluxSecurity
import NIOCore

/// A binding request or its success (RFC 8489), with the attributes that ICE needs.
struct STUNMessage: Sendable {
    private enum Attribute: UInt16 {
        case username = 0x0006
        case integrity = 0x0008
        case mappedAddress = 0x0020
        case priority = 0x0024
        case useCandidate = 0x0025
        case fingerprint = 0x8028
        case controlled = 0x8029
    }

    private static let cookie: [UInt8] = [0x21, 0x12, 0xA4, 0x42]
    private static let headerLength = 20
    private static let requestType: UInt16 = 0x0001
    private static let successType: UInt16 = 0x0101

    let isRequest: Bool
    let transaction: [UInt8]
    /// The part of USERNAME that names the receiver.
    private(set) var receiver = ""
    /// The sender has chosen this path for its media.
    private(set) var nominates = false
    private var signed: [UInt8] = []
    private var signature: [UInt8] = []

    /// Nil for anything else, and for a message without MESSAGE-INTEGRITY. Attributes behind that are unsigned, and ignored.
    init?(_ datagram: ByteBuffer) {
        var rest = datagram
        guard let (type, length) = rest.readMultipleIntegers(as: (UInt16, UInt16).self),
            type == Self.requestType || type == Self.successType, rest.readBytes(length: 4) == Self.cookie,
            let transaction = rest.readBytes(length: 12), rest.readableBytes == length
        else { return nil }
        (isRequest, self.transaction) = (type == Self.requestType, transaction)
        while let (name, length) = rest.readMultipleIntegers(as: (UInt16, UInt16).self),
            let value = rest.readSlice(length: (Int(length) + 3) & ~3)?.readableBytesView.prefix(Int(length))
        {
            switch Attribute(rawValue: name) {
            case .username: receiver = String(decoding: value.prefix { $0 != UInt8(ascii: ":") }, as: UTF8.self)
            case .useCandidate: nominates = true
            case .integrity where length == 20:
                let before = datagram.readableBytesView.dropLast(rest.readableBytes + 24)
                (signed, signature) = (Self.announcing(24, after: Array(before)), Array(value))
                return
            default: break
            }
        }
        return nil
    }

    func isSigned(with password: String) -> Bool {
        ConstantTime.equal(HMAC.sha1(key: password.utf8, message: signed), signature)
    }

    /// A request by the controlled side. The transaction has 12 bytes.
    static func request(transaction: [UInt8], username: String, password: String) -> ByteBuffer {
        let attributes: [(Attribute, [UInt8])] = [
            (.username, Array(username.utf8)), (.priority, [0x6E, 0, 0, 0xFF]), (.controlled, transaction.suffix(8)),
        ]
        return write(requestType, transaction, attributes, password: password)
    }

    /// The answer that tells the sender its own address.
    func success(for sender: SocketAddress, password: String) -> ByteBuffer {
        let address = zip(ClientAddress(sender).bytes, Self.cookie + transaction).map { $0 ^ $1 }
        var value: [UInt8] = [0, address.count == 4 ? 1 : 2]
        value += Self.bytes(UInt16(truncatingIfNeeded: sender.port ?? 0) ^ 0x2112) + address
        return Self.write(Self.successType, transaction, [(.mappedAddress, value)], password: password)
    }

    private static func write(
        _ type: UInt16, _ transaction: [UInt8], _ attributes: [(Attribute, [UInt8])], password: String
    ) -> ByteBuffer {
        var message = bytes(UInt32(type) << 16) + cookie + transaction
        func add(_ name: Attribute, _ value: [UInt8]) {
            message += bytes(name.rawValue) + bytes(UInt16(value.count))
            message += value + repeatElement(0, count: -value.count & 3)
        }
        for (name, value) in attributes { add(name, value) }
        add(.integrity, HMAC.sha1(key: password.utf8, message: announcing(24, after: message)))
        message = announcing(8, after: message)
        add(.fingerprint, bytes(UInt32(crc32(0, message, UInt32(message.count))) ^ 0x5354_554E))
        return ByteBuffer(bytes: message)
    }

    /// Signature and checksum each cover a header whose length already includes them.
    private static func announcing(_ more: Int, after message: [UInt8]) -> [UInt8] {
        var message = message
        message.replaceSubrange(2..<4, with: bytes(UInt16(message.count - headerLength + more)))
        return message
    }

    private static func bytes(_ number: some FixedWidthInteger) -> [UInt8] {
        stride(from: number.bitWidth - 8, through: 0, by: -8).map { UInt8(truncatingIfNeeded: number >> $0) }
    }
}
