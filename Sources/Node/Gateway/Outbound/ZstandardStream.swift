import CZstd
import NIOCore

/// The stream of a connection with `compress=zstd-stream` (RFC 8878): one frame that never ends.
///
/// Its window and tables are small, because the defaults cost a megabyte for each connection.
final class ZstandardStream: CompressionStream {
    private let context: OpaquePointer

    /// - Returns: nil when there is no memory for the stream.
    init?() {
        guard let context = ZSTD_createCCtx() else { return nil }
        self.context = context
        ZSTD_CCtx_setParameter(context, ZSTD_c_compressionLevel, 1)
        ZSTD_CCtx_setParameter(context, ZSTD_c_windowLog, 13)
        ZSTD_CCtx_setParameter(context, ZSTD_c_hashLog, 11)
    }

    deinit { ZSTD_freeCCtx(context) }

    func write(_ bytes: UnsafeRawBufferPointer, into buffer: inout ByteBuffer) {
        var input = ZSTD_inBuffer(src: bytes.baseAddress, size: bytes.count, pos: 0)
        while input.pos < input.size, step(ZSTD_e_continue, &input, &buffer) != nil {}
    }

    func flush(into buffer: inout ByteBuffer) {
        var input = ZSTD_inBuffer()
        while let left = step(ZSTD_e_flush, &input, &buffer), left > 0 {}
    }

    /// - Returns: the bytes still to be flushed; nil if memory ran out, after which the client cannot decode and reconnects.
    private func step(_ mode: ZSTD_EndDirective, _ input: inout ZSTD_inBuffer, _ buffer: inout ByteBuffer) -> Int? {
        var result = 0
        // The library stays within both sizes, and keeps neither pointer.
        buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: 512) { room in
            var output = ZSTD_outBuffer(dst: room.baseAddress, size: room.count, pos: 0)
            result = ZSTD_compressStream2(context, &output, &input, mode)
            return output.pos
        }
        return ZSTD_isError(result) == 0 ? result : nil
    }
}
