import NIOCore

/// A packet of H.264 in the non-interleaved mode (RFC 6184, 6.3).
struct H264Payload: Equatable {
    /// What keeps browsers from playing a stream.
    enum Flaw { case profile, bFrames }

    /// Baseline, Main and High. The others have more bits or colours.
    static let profiles: Set<Int> = [66, 77, 100]

    let bytes: ByteBuffer
    /// The picture's height, if sequence parameters are here. Senders put them before each key frame.
    private(set) var keyFrameHeight: Int?
    /// A slice begins here that needs no earlier frame.
    private(set) var hasKeySlice = false
    private(set) var flaw: Flaw?

    init?(_ payload: ByteBuffer) {
        var rest = payload
        guard let head: UInt8 = rest.readInteger() else { return nil }
        bytes = payload
        switch head & 0x1F {
        case 24:
            // An aggregate of whole units.
            while var unit = rest.readLengthPrefixedSlice(as: UInt16.self) {
                if let head: UInt8 = unit.readInteger() { read(unit, head: head) }
            }
        case 28:
            // A fragment. Only the first has the unit's beginning.
            if let head: UInt8 = rest.readInteger(), head & 0x80 != 0 { read(rest, head: head) }
        default: read(rest, head: head)
        }
    }

    private mutating func read(_ unit: ByteBuffer, head: UInt8) {
        var bits = BitReader(unit)
        switch head & 0x1F {
        case 1:
            // The first macroblock, then the slice's type (H.264, 7.3.3).
            bits.skipNumbers(1)
            if bits.number() % 5 == 1 { flaw = .bFrames }
        case 5: hasKeySlice = true
        case 7 where keyFrameHeight == nil: readSequenceParameters(&bits)
        default: break
        }
    }

    /// H.264, 7.3.2.1.1. The height is in whole macroblocks, so up to 15 lines too many.
    private mutating func readSequenceParameters(_ bits: inout BitReader) {
        let profile = bits.number(ofBits: 8)
        // Constraints and level; then the set's id.
        bits.skip(16)
        bits.skipNumbers(1)
        if profile >= 100 { Self.skipHighProfile(&bits) }
        // The length of frame numbers, then the way to count pictures.
        bits.skipNumbers(1)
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
        keyFrameHeight = min(16 * (bits.number() + 1), 0x3FFF)
        let isProgressive = bits.flag()
        if !isProgressive || !Self.profiles.contains(profile) { flaw = .profile }
    }

    /// The colour format, two bit depths, a flag, and the scaling lists.
    private static func skipHighProfile(_ bits: inout BitReader) {
        bits.skipNumbers(3)
        bits.skip(1)
        guard bits.flag() else { return }
        for list in 0..<8 where bits.flag() {
            var scale = 8
            for _ in 0..<(list < 6 ? 16 : 64) where scale != 0 {
                let code = bits.number()
                scale = (scale + (code % 2 == 1 ? (code + 1) / 2 : -code / 2)) & 0xFF
            }
        }
    }
}

/// The bits of a NAL unit, without the bytes that keep it from looking like a start code. Beyond them it reads ones.
private struct BitReader {
    private var rest: ByteBuffer
    private var zeros = 0
    private var byte: UInt8 = 0
    private var bitsLeft = 0

    init(_ unit: ByteBuffer) { rest = unit }

    mutating func skip(_ count: Int) { _ = number(ofBits: count) }

    mutating func skipNumbers(_ count: Int) { for _ in 0..<count { _ = number() } }

    mutating func number(ofBits count: Int) -> Int {
        (0..<count).reduce(0) { value, _ in value << 1 | (flag() ? 1 : 0) }
    }

    /// An Exp-Golomb code.
    mutating func number() -> Int {
        var length = 0
        while length < 32, !flag() { length += 1 }
        return (1 << length) - 1 + number(ofBits: length)
    }

    mutating func flag() -> Bool {
        if bitsLeft == 0 {
            byte = rest.readInteger() ?? 0xFF
            if zeros >= 2, byte == 3 { (byte, zeros) = (rest.readInteger() ?? 0xFF, 0) }
            (zeros, bitsLeft) = (byte == 0 ? zeros + 1 : 0, 8)
        }
        bitsLeft -= 1
        return byte >> bitsLeft & 1 == 1
    }
}
