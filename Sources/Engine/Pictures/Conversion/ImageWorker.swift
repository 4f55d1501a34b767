import CImageWorker

/// One worker process (`image_worker.h`), which ends with this value. It serves one request at a time, and every call blocks.
final class ImageWorker: Sendable {
    private let process: pid_t
    private let socket: CInt

    init(library: String) throws(ImageConverter.Failure) {
        var socket: CInt = -1
        process = flux_image_worker_start(library, &socket)
        guard process > 0 else { throw .unavailable("the image worker cannot be started") }
        self.socket = socket
    }

    deinit { if process > 0 { flux_image_worker_stop(process, socket) } }

    var hasEnded: Bool { flux_image_worker_has_ended(socket) }

    /// Nil if the worker has ended or hangs. It is of no use then.
    func send(
        _ request: flux_image_request, saver: String, input: [UInt8]
    ) -> (reply: flux_image_reply, bytes: [UInt8])? {
        var (request, reply) = (request, flux_image_reply())
        request.size = input.count
        // The text is cut to the field, whose last byte stays zero.
        withUnsafeMutableBytes(of: &request.saver) { $0.copyBytes(from: saver.utf8.prefix($0.count - 1)) }
        // Each call is given the size of what it reads or fills, and keeps no address.
        guard flux_image_send(socket, &request, MemoryLayout<flux_image_request>.size),
            flux_image_send(socket, input, input.count),
            flux_image_receive(socket, &reply, MemoryLayout<flux_image_reply>.size),
            (0...Int(FLUX_IMAGE_OUTPUT_LIMIT)).contains(reply.size)
        else { return nil }
        var bytes = [UInt8](repeating: 0, count: reply.size)
        return flux_image_receive(socket, &bytes, reply.size) ? (reply, bytes) : nil
    }
}
