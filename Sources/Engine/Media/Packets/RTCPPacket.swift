import NIOCore

/// A receiver's account of one stream (RFC 3550, 6.4.1).
struct ReportBlock: Equatable {
    var ssrc: UInt32
    /// In 256ths, since the previous report.
    var fractionLost: UInt8
    /// 24 bits.
    var totalLost: UInt32
    var highestSequence: UInt32
    var jitter: UInt32
    /// The middle 32 bits of the last sender report's time, or 0.
    var lastReport: UInt32
    /// In 65,536ths of a second.
    var sinceLastReport: UInt32
}

/// The control packets that forwarding needs (RFC 3550, 4585 and 5104).
enum RTCPPacket: Equatable {
    /// Ties a stream's timestamps to NTP time.
    case senderReport(ssrc: UInt32, time: UInt64, timestamp: UInt32, packets: UInt32, bytes: UInt32)
    case receiverReport(ReportBlock)
    case missing(ssrc: UInt32, sequences: [UInt16])
    case keyFrameRequest(ssrc: UInt32)
    case arrivals(TransportFeedback)

    /// The SSRC under which the server gives feedback.
    private static let reporter: UInt32 = 1

    /// The known packets of a compound one, up to the first that is broken.
    static func all(in datagram: ByteBuffer) -> [RTCPPacket] {
        var rest = datagram
        var packets: [RTCPPacket] = []
        while let (flags, type, words) = rest.readMultipleIntegers(as: (UInt8, UInt8, UInt16).self), flags >> 6 == 2,
            var body = rest.readSlice(length: 4 * Int(words)), let sender: UInt32 = body.readInteger()
        {
            switch (type, flags & 0x1F) {
            case (200, let count):
                guard
                    let (time, timestamp, sent, bytes) = body.readMultipleIntegers(
                        as: (UInt64, UInt32, UInt32, UInt32).self)
                else { return packets }
                packets.append(
                    .senderReport(ssrc: sender, time: time, timestamp: timestamp, packets: sent, bytes: bytes))
                fallthrough
            case (201, let count):
                packets += (0..<count).compactMap { _ in readBlock(&body) }
            case (205, 1):
                if let ssrc: UInt32 = body.readInteger() {
                    packets.append(.missing(ssrc: ssrc, sequences: missing(in: body)))
                }
            case (205, 15):
                if let feedback = TransportFeedback(body) { packets.append(.arrivals(feedback)) }
            case (206, 1):
                if let ssrc: UInt32 = body.readInteger() { packets.append(.keyFrameRequest(ssrc: ssrc)) }
            case (206, 4):
                // A full intra request names its stream behind an unused field.
                if let (_, ssrc) = body.readMultipleIntegers(as: (UInt32, UInt32).self) {
                    packets.append(.keyFrameRequest(ssrc: ssrc))
                }
            default: break
            }
        }
        return packets
    }

    private static func readBlock(_ body: inout ByteBuffer) -> RTCPPacket? {
        guard
            let (ssrc, lost, highest, jitter, last, since) = body.readMultipleIntegers(
                as: (UInt32, UInt32, UInt32, UInt32, UInt32, UInt32).self)
        else { return nil }
        return .receiverReport(
            ReportBlock(
                ssrc: ssrc, fractionLost: UInt8(lost >> 24), totalLost: lost & 0xFF_FFFF, highestSequence: highest,
                jitter: jitter, lastReport: last, sinceLastReport: since))
    }

    private static func missing(in body: ByteBuffer) -> [UInt16] {
        var rest = body
        var sequences: [UInt16] = []
        while let (first, following) = rest.readMultipleIntegers(as: (UInt16, UInt16).self) {
            sequences.append(first)
            for bit: UInt16 in 0..<16 where following >> bit & 1 == 1 { sequences.append(first &+ bit &+ 1) }
        }
        return sequences
    }

    func write(to buffer: inout ByteBuffer) {
        let start = buffer.writerIndex
        func begin(_ type: UInt8, _ format: UInt8, from sender: UInt32 = Self.reporter) {
            buffer.writeMultipleIntegers(0x80 | format, type, UInt16(0), sender)
        }
        switch self {
        case .senderReport(let ssrc, let time, let timestamp, let packets, let bytes):
            begin(200, 0, from: ssrc)
            buffer.writeMultipleIntegers(time, timestamp, packets, bytes)
        case .receiverReport(let block):
            begin(201, 1)
            let lost = UInt32(block.fractionLost) << 24 | block.totalLost
            buffer.writeMultipleIntegers(
                block.ssrc, lost, block.highestSequence, block.jitter, block.lastReport, block.sinceLastReport)
        case .missing(let ssrc, let sequences):
            begin(205, 1)
            buffer.writeInteger(ssrc)
            for sequence in sequences { buffer.writeMultipleIntegers(sequence, UInt16(0)) }
        case .keyFrameRequest(let ssrc):
            begin(206, 1)
            buffer.writeInteger(ssrc)
        case .arrivals(let feedback):
            begin(205, 15)
            feedback.write(to: &buffer)
        }
        buffer.writeRepeatingByte(0, count: (start - buffer.writerIndex) & 3)
        buffer.setInteger(UInt16((buffer.writerIndex - start) / 4 - 1), at: start + 2)
    }
}
