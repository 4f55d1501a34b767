import CPluginWorker
import NIOCore

/// A frame between a node and a worker (`plugin_worker.h`).
struct WorkerFrame: Sendable {
    struct TooLarge: Error {}

    private static let headerSize = MemoryLayout<flux_plugin_header>.size

    var header = flux_plugin_header()
    let name: String
    let body: [UInt8]

    init(_ kind: flux_plugin_kind, handler: UInt64 = 0, name: String = "", body: [UInt8] = []) {
        (header.kind, header.handler) = (kind, handler)
        (header.name_size, header.body_size) = (UInt32(clamping: name.utf8.count), UInt64(body.count))
        self.name = name
        self.body = body
    }

    /// Takes a worker's frame from the buffer, or nothing while it is incomplete. Its kind may be any number.
    static func read(from buffer: inout ByteBuffer) throws(TooLarge) -> WorkerFrame? {
        guard buffer.readableBytes >= headerSize else { return nil }
        // The buffer holds a whole header, which has only integers.
        let header = buffer.withUnsafeReadableBytes { $0.loadUnaligned(as: flux_plugin_header.self) }
        guard header.name_size <= FLUX_PLUGIN_NAME_LIMIT, header.body_size <= FLUX_PLUGIN_OUTPUT_LIMIT else {
            throw TooLarge()
        }
        var rest = buffer
        rest.moveReaderIndex(forwardBy: headerSize)
        guard let name = rest.readString(length: Int(header.name_size)),
            let body = rest.readBytes(length: Int(header.body_size))
        else { return nil }
        buffer = rest
        return WorkerFrame(header.kind, handler: header.handler, name: name, body: body)
    }

    var size: Int { name.utf8.count + body.count }

    var encoded: ByteBuffer {
        var buffer = ByteBufferAllocator().buffer(capacity: Self.headerSize + size)
        // The header has no padding, so no other memory of the node is copied.
        withUnsafeBytes(of: header) { _ = buffer.writeBytes($0) }
        buffer.writeString(name)
        buffer.writeBytes(body)
        return buffer
    }

    /// The body as one short line that is safe for a log or a terminal.
    var message: String {
        let scalars = String(decoding: body.prefix(1000), as: UTF8.self).unicodeScalars
        return String(String.UnicodeScalarView(scalars.map { $0.properties.generalCategory == .control ? " " : $0 }))
    }
}
