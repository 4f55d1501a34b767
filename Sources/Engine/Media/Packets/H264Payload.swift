import NIOCore

/// A packet of H.264 in the non-interleaved mode (RFC 6184, 6.3).
struct H264Payload: Equatable {
    private static let sequenceParameters: UInt8 = 7
    private static let aggregate: UInt8 = 24

    let bytes: ByteBuffer
    /// The picture's height, if a key frame begins here. Browsers send the sequence parameters before each.
    let keyFrameHeight: Int?

    init?(_ payload: ByteBuffer) {
        var rest = payload
        guard let head: UInt8 = rest.readInteger() else { return nil }
        var parameters = head & 0x1F == Self.sequenceParameters ? rest : nil
        while head & 0x1F == Self.aggregate, parameters == nil, var unit = rest.readLengthPrefixedSlice(as: UInt16.self)
        {
            if unit.readInteger(as: UInt8.self).map({ $0 & 0x1F }) == Self.sequenceParameters { parameters = unit }
        }
        (bytes, keyFrameHeight) = (payload, parameters.map(Self.height))
    }

    /// Reads the parameters (H.264, 7.3.2.1.1) of the baseline profile, which is all that answers allow. The height is in whole
    /// macroblocks, so up to 15 lines too many.
    private static func height(in parameters: ByteBuffer) -> Int {
        var bits = BitReader(parameters)
        // Profile, constraints and level; then the set's id and the length of frame numbers.
        bits.skip(24)
        bits.skipNumbers(2)
        switch bits.number() {
        case 0: bits.skipNumbers(1)
        case 1:
            bits.skip(1)
            bits.skipNumbers(2)
            bits.skipNumbers(min(bits.number(), 255))
        default: break
        }
        // The reference frames, whether frame numbers have gaps, and the width.
        bits.skipNumbers(1)
        bits.skip(1)
        bits.skipNumbers(1)
        return min(16 * (bits.number() + 1), 0x3FFF)
    }
}

/// The first bits of a NAL unit, without the bytes that keep it from looking like a start code. Beyond them it reads ones.
private struct BitReader {
    private var bytes: [UInt8] = []
    private var place = 0

    init(_ unit: ByteBuffer) {
        var zeros = 0
        for byte in unit.readableBytesView.prefix(64) {
            if zeros < 2 || byte != 3 { bytes.append(byte) }
            zeros = byte == 0 ? zeros + 1 : 0
        }
    }

    mutating func skip(_ count: Int) { place += count }

    mutating func skipNumbers(_ count: Int) { for _ in 0..<count { _ = number() } }

    /// An Exp-Golomb code.
    mutating func number() -> Int {
        var length = 0
        while length < 32, bit() == 0 { length += 1 }
        return (0..<length).reduce(1) { value, _ in value << 1 | bit() } - 1
    }

    private mutating func bit() -> Int {
        defer { place += 1 }
        return place / 8 < bytes.count ? Int(bytes[place / 8] >> (7 - place % 8) & 1) : 1
    }
}
