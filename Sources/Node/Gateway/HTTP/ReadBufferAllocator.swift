import NIOCore

/// Gives each read of a socket a new buffer, so that an idle connection holds none.
///
/// NIO keeps a channel's first buffers for good, one for each read of a turn, and never shrinks them. So a turn has one read, and the
/// first buffer is tiny. That costs a connection one more read when it opens.
struct ReadBufferAllocator: RecvByteBufferAllocator {
    private static let smallest = 8 << 10
    private static let largest = 256 << 10

    /// Of the next buffer, in bytes.
    private var size = 16

    static func install(on channel: any Channel) throws {
        try channel.syncOptions?.setOption(.maxMessagesPerRead, value: 1)
        try channel.syncOptions?.setOption(.recvAllocator, value: Self())
    }

    func buffer(allocator: ByteBufferAllocator) -> ByteBuffer { allocator.buffer(capacity: size) }

    /// The size grows for a sender that one read a turn would hold up.
    /// - Returns: true, which has NIO ask for a new buffer.
    mutating func record(actualReadBytes: Int) -> Bool {
        if actualReadBytes >= size {
            size *= 8
        } else if actualReadBytes < size / 2 {
            size /= 2
        }
        size = min(max(size, Self.smallest), Self.largest)
        return true
    }
}
