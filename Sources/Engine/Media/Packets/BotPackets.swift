import FluxSecurity
import NIOCore

/// The exchange by which a bot learns its public address. Question and answer have the same size.
enum AddressDiscovery {
    static func ssrc(askingIn datagram: ByteBuffer) -> UInt32? {
        guard datagram.readableBytes == 74,
            case (1, 70, let ssrc)? = datagram.peekMultipleIntegers(as: (UInt16, UInt16, UInt32).self)
        else { return nil }
        return ssrc
    }

    static func answer(ssrc: UInt32, address: String, port: UInt16) -> ByteBuffer {
        var answer = ByteBuffer()
        answer.writeMultipleIntegers(UInt16(2), UInt16(70), ssrc)
        answer.writeBytes(address.utf8.prefix(63))
        answer.writeRepeatingByte(0, count: 72 - answer.writerIndex)
        answer.writeInteger(port)
        return answer
    }
}

/// Discord's encryption of RTP. The header stays readable, and four bytes of the nonce follow the tag.
struct BotCipher {
    enum Mode: String, CaseIterable {
        case aes = "aead_aes256_gcm_rtpsize"
        case xChaCha = "aead_xchacha20_poly1305_rtpsize"
    }

    static let opusType: UInt8 = 120

    private let cipher: AuthenticatedCipher
    /// Both directions share the key. Bots count up from 0, so this side counts down from the top, and stops half way.
    private var counter = UInt32.max

    init?(_ mode: Mode, key: [UInt8]) {
        guard let cipher = AuthenticatedCipher(mode == .aes ? .aes256GCM : .xChaCha20Poly1305, key: key) else {
            return nil
        }
        self.cipher = cipher
    }

    mutating func seal(_ header: RTPHeader, _ sound: ByteBuffer) -> ByteBuffer? {
        guard counter > UInt32.max / 2 else { return nil }
        counter -= 1
        let suffix = Array(buffer: ByteBuffer(integer: counter))
        var packet = ByteBuffer()
        header.write(to: &packet)
        guard let sealed = cipher.seal(Array(buffer: sound), nonce: nonce(suffix), header: Array(buffer: packet)) else {
            return nil
        }
        packet.writeBytes(sealed)
        packet.writeBytes(suffix)
        return packet
    }

    func open(_ datagram: ByteBuffer) -> RTPPacket? {
        var rest = datagram
        guard let flags: UInt8 = rest.peekInteger() else { return nil }
        // Of an extension, only the four bytes that announce it are readable.
        let words = Int(flags & 0x0F) + Int(flags >> 4 & 1)
        guard let header = rest.readBytes(length: RTPHeader.length + 4 * words),
            let sealed = rest.readBytes(length: rest.readableBytes - 4),
            let text = cipher.open(sealed, nonce: nonce(Array(buffer: rest)), header: header)
        else { return nil }
        return RTPPacket(ByteBuffer(bytes: header + text))
    }

    private func nonce(_ suffix: [UInt8]) -> [UInt8] {
        suffix + repeatElement(0, count: cipher.algorithm.nonceLength - suffix.count)
    }
}
