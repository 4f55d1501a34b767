import COpenSSL
import NIOCore

/// A connection's encrypted bytes, which OpenSSL reads and writes through one BIO.
///
/// It holds no memory while no bytes wait. OpenSSL's memory BIOs would keep their largest size, and cost a copy each way.
final class TLSBuffers {
    /// From the peer, not yet read by OpenSSL.
    private var input = ByteBuffer()
    /// For the peer.
    private var output = ByteBuffer()

    var outputByteCount: Int { output.readableBytes }

    func appendInput(_ bytes: ByteBuffer) {
        if input.readableBytes == 0 { input = bytes } else { input.writeImmutableBuffer(bytes) }
    }

    func takeOutput() -> ByteBuffer {
        defer { output = ByteBuffer() }
        return output
    }

    /// Nil if memory is short. The caller must keep this object for as long as the BIO, which refers to it without retaining it.
    func makeBIO() -> OpaquePointer? {
        guard let method = Self.method, let bio = BIO_new(method) else { return nil }
        BIO_set_data(bio, Unmanaged.passUnretained(self).toOpaque())
        BIO_set_init(bio, 1)
        return bio
    }

    /// Safe on every thread: it is complete before it is shared, and is never changed or freed.
    nonisolated(unsafe) private static let method: OpaquePointer? = {
        guard let method = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "ByteBuffer") else { return nil }
        // In both callbacks OpenSSL's memory has `count` bytes, and lives during the call.
        BIO_meth_set_read(method) { bio, target, count in
            BIO_clear_flags(bio, BIO_FLAGS_READ | BIO_FLAGS_SHOULD_RETRY)
            let copied = TLSBuffers.of(bio).read(into: .init(start: target, count: Int(count)))
            guard copied == 0 else { return Int32(copied) }
            BIO_set_flags(bio, BIO_FLAGS_READ | BIO_FLAGS_SHOULD_RETRY)
            return -1
        }
        BIO_meth_set_write(method) { bio, source, count in
            BIO_clear_flags(bio, BIO_FLAGS_READ | BIO_FLAGS_SHOULD_RETRY)
            TLSBuffers.of(bio).output.writeBytes(UnsafeRawBufferPointer(start: source, count: Int(count)))
            return count
        }
        BIO_meth_set_ctrl(method) { _, command, _, _ in command == BIO_CTRL_FLUSH ? 1 : 0 }
        return method
    }()

    /// Only `makeBIO` makes a BIO of this method, and it sets the data.
    private static func of(_ bio: OpaquePointer?) -> TLSBuffers {
        Unmanaged.fromOpaque(BIO_get_data(bio)).takeUnretainedValue()
    }

    private func read(into target: UnsafeMutableRawBufferPointer) -> Int {
        let count = min(target.count, input.readableBytes)
        input.withUnsafeReadableBytes { target.copyMemory(from: .init(rebasing: $0[..<count])) }
        input.moveReaderIndex(forwardBy: count)
        if input.readableBytes == 0 { input = ByteBuffer() }
        return count
    }
}
