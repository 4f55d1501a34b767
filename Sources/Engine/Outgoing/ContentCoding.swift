import CBrotli
import CZlib
import CZstd

/// A compression that `Content-Encoding` names (RFC 9110, 8.4.1). Time and memory are linear in the input and the limit.
///
/// libcurl's decoders fail on gzip with several members and on unknown codings, and take a cut stream for whole. They would also run
/// on the thread that all transfers share, without a limit between two layers.
enum ContentCoding: String {
    case gzip, deflate, zstd
    case brotli = "br"

    /// A mistaken server compresses twice.
    private static let layerLimit = 2
    private static let pieceBytes = 64 << 10
    /// 8 MiB, the most that HTTP allows (RFC 9659).
    private static let zstdWindowLog: Int32 = 23

    /// What one call of a library has done.
    private struct Step {
        var read: Int
        var written: Int
        var isEnd: Bool
    }

    /// Unpacks a body, which may have been cut. Unknown codings are ignored, as in browsers.
    /// - Returns: at most `limit` bytes, and whether they are all that was packed.
    static func unpack(
        _ body: [UInt8], codings names: [some StringProtocol], limit: Int
    ) throws(OutgoingError) -> (bytes: [UInt8], isWhole: Bool) {
        let codings = names.map { $0.lowercased() }.compactMap { Self(rawValue: $0 == "x-gzip" ? "gzip" : $0) }
        guard codings.count <= layerLimit else { throw .failed("the body is compressed more than twice") }
        var result = (bytes: body, isWhole: true)
        for coding in codings.reversed() where !result.bytes.isEmpty {
            let layer = coding.unpack(result.bytes, limit: limit)
            guard layer.isWhole || !layer.bytes.isEmpty else { throw .failed("the body is not \(coding.rawValue)") }
            result = (layer.bytes, result.isWhole && layer.isWhole)
        }
        return result
    }

    // Safe: each library gets the bounds of the two buffers of one step, and no later step relies on them. Its state is freed once.
    private func unpack(_ packed: [UInt8], limit: Int) -> (bytes: [UInt8], isWhole: Bool) {
        switch self {
        case .gzip, .deflate:
            // zlib remembers the stream's address.
            let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
            stream.initialize(to: z_stream())
            defer { stream.deallocate() }
            // Some servers send deflate without its header. 47 reads the header of gzip or of zlib.
            let isGzip = packed.starts(with: [0x1F, 0x8B])
            let isZlib = packed.count > 1 && packed[0] & 0x0F == 8 && (Int(packed[0]) * 256 + Int(packed[1])) % 31 == 0
            let window: Int32 = self == .gzip || isGzip || isZlib ? 47 : -15
            guard inflateInit2_(stream, window, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK else {
                return ([], false)
            }
            defer { inflateEnd(stream) }
            return Self.run(packed, limit: limit) { input, output in
                let offered = min(input.count, Self.pieceBytes)
                stream.pointee.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
                stream.pointee.avail_in = UInt32(offered)
                stream.pointee.next_out = output.baseAddress
                stream.pointee.avail_out = UInt32(output.count)
                let status = inflate(stream, Z_NO_FLUSH)
                let (read, room) = (offered - Int(stream.pointee.avail_in), Int(stream.pointee.avail_out))
                // A gzip file may have several members.
                let goesOn = status == Z_STREAM_END && isGzip && input[read...].starts(with: [0x1F, 0x8B])
                if goesOn { inflateReset(stream) }
                return Step(read: read, written: output.count - room, isEnd: status == Z_STREAM_END && !goesOn)
            }
        case .zstd:
            guard let state = ZSTD_createDCtx() else { return ([], false) }
            defer { ZSTD_freeDCtx(state) }
            ZSTD_DCtx_setParameter(state, ZSTD_d_windowLogMax, Self.zstdWindowLog)
            return Self.run(packed, limit: limit) { input, output in
                var source = ZSTD_inBuffer(src: input.baseAddress, size: input.count, pos: 0)
                var target = ZSTD_outBuffer(dst: output.baseAddress, size: output.count, pos: 0)
                let status = ZSTD_decompressStream(state, &target, &source)
                guard ZSTD_isError(status) == 0 else { return Step(read: 0, written: 0, isEnd: false) }
                return Step(read: source.pos, written: target.pos, isEnd: status == 0 && source.pos == input.count)
            }
        case .brotli:
            // Its window has at most 16 MiB.
            guard let state = BrotliDecoderCreateInstance(nil, nil, nil) else { return ([], false) }
            defer { BrotliDecoderDestroyInstance(state) }
            return Self.run(packed, limit: limit) { input, output in
                var (source, left, target, room) = (input.baseAddress, input.count, output.baseAddress, output.count)
                let status = BrotliDecoderDecompressStream(state, &left, &source, &room, &target, nil)
                guard status != BROTLI_DECODER_RESULT_ERROR else { return Step(read: 0, written: 0, isEnd: false) }
                return Step(
                    read: input.count - left, written: output.count - room,
                    isEnd: status == BROTLI_DECODER_RESULT_SUCCESS)
            }
        }
    }

    /// Takes steps until the end, the limit, or one that gets no further.
    private static func run(
        _ packed: [UInt8], limit: Int, step: (UnsafeBufferPointer<UInt8>, UnsafeMutableBufferPointer<UInt8>) -> Step
    ) -> (bytes: [UInt8], isWhole: Bool) {
        var (bytes, offset) = ([UInt8](), 0)
        var piece = [UInt8](repeating: 0, count: pieceBytes)
        while true {
            let done = packed.withUnsafeBufferPointer { packed in
                piece.withUnsafeMutableBufferPointer { step(UnsafeBufferPointer(rebasing: packed[offset...]), $0) }
            }
            offset += done.read
            let room = limit - bytes.count
            bytes += piece[..<min(done.written, room)]
            if done.written > room { return (bytes, false) }
            if done.isEnd || done.read + done.written == 0 { return (bytes, done.isEnd) }
        }
    }
}
