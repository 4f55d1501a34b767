import CZlib

/// Unpacks a gzip file. libarchive's own filter has no limit, and ignores the checksum.
enum Gzip {
    /// - Parameter limit: in bytes. A first pass only counts, so a file beyond it takes no memory.
    static func unpack(_ packed: [UInt8], limit: Int) throws(PluginProblem) -> [UInt8] {
        var size = 0
        try read(packed, limit: limit) { size += $0.count }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(size)
        try read(packed, limit: limit) { bytes += $0 }
        return bytes
    }

    private static func read(_ packed: [UInt8], limit: Int, _ take: (ArraySlice<UInt8>) -> Void) throws(PluginProblem) {
        // Safe: zlib keeps a pointer to the stream, which does not move until it is freed.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        stream.initialize(to: z_stream())
        defer {
            inflateEnd(stream)
            stream.deallocate()
        }
        var status = inflateInit2_(stream, MAX_WBITS + 16, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
        var piece = [UInt8](repeating: 0, count: 1 << 16)
        // Safe: zlib only reads the input, and uses both buffers only inside these closures and within their lengths.
        packed.withUnsafeBufferPointer { input in
            stream.pointee.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
            stream.pointee.avail_in = uInt(input.count)
            while status == Z_OK, stream.pointee.total_out <= limit {
                status = piece.withUnsafeMutableBufferPointer { output in
                    stream.pointee.next_out = output.baseAddress
                    stream.pointee.avail_out = uInt(output.count)
                    return inflate(stream, Z_NO_FLUSH)
                }
                take(piece.dropLast(Int(stream.pointee.avail_out)))
            }
        }
        guard stream.pointee.total_out <= limit else {
            throw .archive("it may have at most \(limit / 1_000_000) MB when unpacked")
        }
        guard status == Z_STREAM_END else { throw .damagedArchive }
    }
}
