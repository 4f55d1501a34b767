import NIOCore

/// One packet of Opus.
struct AudioFrame: Equatable {
    var timestamp: UInt32
    var sound: ByteBuffer
}

/// A payload that repeats the frames before its own (RFC 2198). A lost frame arrives with the next, without a round trip.
enum RedundantAudio {
    private static let frameLimit = 10
    /// Earlier frames are left out beyond this many bytes, so that the packet fits every path.
    private static let byteLimit = 1_000

    /// The frames, oldest first. None if the payload is broken.
    static func frames(in payload: ByteBuffer, at timestamp: UInt32) -> [AudioFrame] {
        var rest = payload
        var heads: [UInt32] = []
        while let head: UInt32 = rest.peekInteger(), head >> 31 == 1, heads.count < frameLimit {
            heads.append(head)
            rest.moveReaderIndex(forwardBy: 4)
        }
        guard let last: UInt8 = rest.readInteger(), last < 0x80 else { return [] }
        var frames: [AudioFrame] = []
        for head in heads {
            guard let sound = rest.readSlice(length: Int(head & 0x3FF)) else { return [] }
            frames.append(AudioFrame(timestamp: timestamp &- (head >> 10 & 0x3FFF), sound: sound))
        }
        return frames + [AudioFrame(timestamp: timestamp, sound: rest)]
    }

    static func write(_ frame: AudioFrame, after earlier: [AudioFrame], opusType: UInt8, to buffer: inout ByteBuffer) {
        var (first, size) = (earlier.count, frame.sound.readableBytes)
        for old in earlier.reversed() {
            size += old.sound.readableBytes
            guard size <= byteLimit, (1...0x3FFF).contains(frame.timestamp &- old.timestamp) else { break }
            first -= 1
        }
        for old in earlier[first...] {
            let place = (frame.timestamp &- old.timestamp) << 10 | UInt32(old.sound.readableBytes)
            buffer.writeInteger(UInt32(opusType | 0x80) << 24 | place)
        }
        buffer.writeInteger(opusType)
        for old in earlier[first...] { buffer.writeImmutableBuffer(old.sound) }
        buffer.writeImmutableBuffer(frame.sound)
    }
}
