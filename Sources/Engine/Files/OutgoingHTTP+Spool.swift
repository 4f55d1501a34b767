import FluxOutgoing
import NIOCore

extension OutgoingHTTP {
    /// As `send`, but the body of a 200 goes to the spool as it arrives. Throws `OutgoingError`, or what the spool throws.
    package func fetch(_ request: OutgoingRequest, into spool: UploadSpool) async throws -> (
        status: Int, content: UploadedContent?
    ) {
        var writer = try spool.begin()
        var (size, failure) = (0, (any Error)?.none)
        let response: OutgoingResponse
        do {
            response = try await send(request) {
                $0.status == 200 ? .whole(atMost: .max) : .prefix(0)
            } drain: { body in
                size += body.count
                guard size <= request.sizeLimit else { throw OutgoingError.tooLarge(request.sizeLimit) }
                do { try await writer.append(ByteBuffer(bytes: body)) } catch {
                    failure = error
                    throw error
                }
                body = []
            }
        } catch { throw failure ?? error }
        guard response.status == 200 else { return (response.status, nil) }
        return (response.status, try await writer.finish())
    }
}
