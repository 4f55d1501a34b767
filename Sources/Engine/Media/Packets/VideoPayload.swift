import NIOCore

/// The codecs that are forwarded, by their names in SDP.
enum Codec: String {
    case opus
    case vp8 = "VP8"
    case h264 = "H264"
}

/// A piece of a frame of video.
enum VideoPayload: Equatable {
    case vp8(VP8Payload)
    /// It is forwarded as it is. Its packets do not name their temporal layer.
    case h264(H264Payload)

    /// Nil for padding.
    init?(_ payload: ByteBuffer, codec: Codec) {
        guard let read = codec == .h264 ? H264Payload(payload).map(Self.h264) : VP8Payload(payload).map(Self.vp8) else {
            return nil
        }
        self = read
    }

    /// The picture's height, if a key frame begins here.
    var keyFrameHeight: Int? {
        switch self {
        case .vp8(let payload): payload.keyFrameHeight
        case .h264(let payload): payload.keyFrameHeight
        }
    }

    var byteCount: Int {
        switch self {
        case .vp8(let payload): payload.byteCount
        case .h264(let payload): payload.bytes.readableBytes
        }
    }

    /// The size of the datagram's buffer, which a payload keeps alive.
    var allocatedBytes: Int {
        switch self {
        case .vp8(let payload): payload.allocatedBytes
        case .h264(let payload): payload.bytes.storageCapacity
        }
    }

    /// A part of a frame begins here that needs no earlier one.
    var hasKeySlice: Bool { if case .h264(let payload) = self { payload.hasKeySlice } else { keyFrameHeight != nil } }
    var temporalLayer: Int { if case .vp8(let payload) = self { payload.temporalLayer } else { 0 } }
    var isLayerSync: Bool { if case .vp8(let payload) = self { payload.isLayerSync } else { false } }

    func write(to buffer: inout ByteBuffer) {
        switch self {
        case .vp8(let payload): payload.write(to: &buffer)
        case .h264(let payload): buffer.writeImmutableBuffer(payload.bytes)
        }
    }
}
