import NIOCore

/// A piece of a VP8 frame behind its descriptor (RFC 7741, 4.2).
struct VP8Payload: Equatable {
    /// Counts frames, in 15 bits.
    var picture: UInt16?
    /// Counts the frames of the lowest temporal layer.
    var basePicture: UInt8?
    private let flags: UInt8
    /// The T and K bits, which announce `layer`.
    private var layerFlags: UInt8 = 0
    private var layer: UInt8?
    private let piece: ByteBuffer

    init?(_ payload: ByteBuffer) {
        var rest = payload
        guard let flags: UInt8 = rest.readInteger() else { return nil }
        if flags & 0x80 != 0, let present: UInt8 = rest.readInteger() {
            if present & 0x80 != 0, let high: UInt8 = rest.readInteger() {
                picture = UInt16(high)
                if high & 0x80 != 0, let low: UInt8 = rest.readInteger() {
                    picture = UInt16(high & 0x7F) << 8 | UInt16(low)
                }
            }
            if present & 0x40 != 0 { basePicture = rest.readInteger() }
            layerFlags = present & 0x30
            if layerFlags != 0 { layer = rest.readInteger() }
        }
        // A descriptor that was cut short has used up everything.
        guard rest.readableBytes > 0 else { return nil }
        (self.flags, piece) = (flags | 0x80, rest.slice())
    }

    /// The picture's height, if a key frame begins here (RFC 6386, 9.1).
    var keyFrameHeight: Int? {
        guard flags & 0x17 == 0x10, let tag: UInt8 = piece.getInteger(at: 0), tag & 1 == 0 else { return nil }
        return piece.getInteger(at: 8, endianness: .little, as: UInt16.self).map { Int($0 & 0x3FFF) }
    }

    var byteCount: Int { piece.readableBytes }
    var allocatedBytes: Int { piece.storageCapacity }

    /// 0 for a frame that every receiver needs.
    var temporalLayer: Int { layerFlags & 0x20 == 0 ? 0 : Int((layer ?? 0) >> 6) }

    /// The frame builds on the lowest temporal layer alone, so a receiver can take up its layer here.
    var isLayerSync: Bool { layerFlags & (layer ?? 0) & 0x20 != 0 }

    func write(to buffer: inout ByteBuffer) {
        var present = layerFlags
        if picture != nil { present |= 0x80 }
        if basePicture != nil { present |= 0x40 }
        buffer.writeMultipleIntegers(flags, present)
        if let picture { buffer.writeInteger(picture | 0x8000) }
        if let basePicture { buffer.writeInteger(basePicture) }
        if let layer { buffer.writeInteger(layer) }
        buffer.writeImmutableBuffer(piece)
    }
}
