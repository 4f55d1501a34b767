import NIOCore

/// The fixed part of an RTP packet (RFC 3550, 5.1).
struct RTPHeader: Equatable {
    static let length = 12

    var marker = false
    var payloadType: UInt8
    var sequence: UInt16
    var timestamp: UInt32
    var ssrc: UInt32

    func write(to buffer: inout ByteBuffer, extensions: RTPExtensions? = nil, isPadded: Bool = false) {
        var flags: UInt8 = isPadded ? 0xA0 : 0x80
        if extensions != nil { flags |= 0x10 }
        buffer.writeMultipleIntegers(flags, marker ? payloadType | 0x80 : payloadType, sequence, timestamp, ssrc)
        extensions?.write(to: &buffer)
    }
}

/// The header extensions that this side sends, in the one-byte form (RFC 8285, 4.2).
struct RTPExtensions {
    /// The section's name, 1 to 16 bytes.
    var mid: (id: UInt8, value: String)?
    var transportSequence: (id: UInt8, value: UInt16)?

    fileprivate func write(to buffer: inout ByteBuffer) {
        let length = (mid.map { 1 + $0.value.utf8.count } ?? 0) + (transportSequence == nil ? 0 : 3)
        buffer.writeMultipleIntegers(UInt16(0xBEDE), UInt16((length + 3) / 4))
        if let mid {
            buffer.writeInteger(mid.id << 4 | UInt8(mid.value.utf8.count - 1))
            buffer.writeString(mid.value)
        }
        if let (id, value) = transportSequence { buffer.writeMultipleIntegers(id << 4 | 1, value) }
        buffer.writeRepeatingByte(0, count: -length & 3)
    }
}

/// A received RTP packet. Its parts share the datagram's memory.
struct RTPPacket {
    var header: RTPHeader
    /// Without padding.
    var payload: ByteBuffer
    private var extensions: ByteBuffer?

    init?(_ datagram: ByteBuffer) {
        var rest = datagram
        guard
            let (flags, type, sequence, timestamp, ssrc) = rest.readMultipleIntegers(
                as: (UInt8, UInt8, UInt16, UInt32, UInt32).self),
            flags >> 6 == 2, rest.readSlice(length: 4 * Int(flags & 0x0F)) != nil
        else { return nil }
        if flags & 0x10 != 0 {
            guard let (form, words) = rest.readMultipleIntegers(as: (UInt16, UInt16).self),
                let body = rest.readSlice(length: 4 * Int(words))
            else { return nil }
            // Answers never allow the two-byte form.
            if form == 0xBEDE { extensions = body }
        }
        let padding = flags & 0x20 == 0 ? 0 : Int(rest.readableBytesView.last ?? 0)
        guard let payload = rest.readSlice(length: rest.readableBytes - padding) else { return nil }
        self.payload = payload
        header = RTPHeader(
            marker: type & 0x80 != 0, payloadType: type & 0x7F, sequence: sequence, timestamp: timestamp, ssrc: ssrc)
    }

    func value(ofExtension id: UInt8?) -> ByteBuffer? {
        guard let id, var rest = extensions else { return nil }
        while let head: UInt8 = rest.readInteger(), head >> 4 != 15 {
            if head == 0 { continue }
            guard let value = rest.readSlice(length: Int(head & 0x0F) + 1) else { break }
            if head >> 4 == id { return value }
        }
        return nil
    }
}

extension UInt16 {
    /// The number with these low 16 bits that lies nearest to `known`. Sequence numbers wrap; their unwrapped form does not.
    func unwrapped(near known: Int) -> Int {
        known + Int(Int16(truncatingIfNeeded: Int(self) - known))
    }
}
