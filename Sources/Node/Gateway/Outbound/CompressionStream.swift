import NIOCore

/// The one compressed stream of a connection (protocol 7.2).
protocol CompressionStream: AnyObject {
    /// Compresses `bytes` into `buffer`; the output may lag behind until ``flush(into:)``.
    func write(_ bytes: UnsafeRawBufferPointer, into buffer: inout ByteBuffer)
    /// Brings everything written so far into `buffer`.
    func flush(into buffer: inout ByteBuffer)
}

extension GatewayQuery.Compression {
    /// A new stream; nil without compression.
    func makeStream() -> (any CompressionStream)? {
        switch self {
        case .none: nil
        case .zlibStream: DeflateStream()
        case .zstdStream: ZstandardStream()
        }
    }
}
