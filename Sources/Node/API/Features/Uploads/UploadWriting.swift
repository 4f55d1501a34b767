import FluxCore
import FluxFiles
import FluxStore
import Hummingbird
import NIOCore

/// One PATCH of an upload, which stores its body while that arrives. However it ends, it keeps what it has read, unless
/// it was fenced off or the request is refused.
///
/// The upload's row names the one PATCH that may append, and a HEAD request stops that PATCH. A writer appends only
/// where the last committed chunk ends, so no stored byte ever changes.
struct UploadWriting: Sendable {
    typealias Upload = ResumableUploads.Upload

    /// Another request has interrupted or replaced this one, or the upload is gone.
    struct Superseded: Error {}

    private typealias Ending = Result<Void, any Error>

    private enum Event: Sendable {
        case piece(ByteBuffer)
        case tick
        case end(Ending)
    }

    /// How often it stores what it holds, and checks whether it must stop.
    static let interval = Duration.seconds(1)

    private let request: APIRequest
    private let store: UploadStore
    private let isDraining: @Sendable () -> Bool
    private let events = AsyncStream.makeStream(of: Event.self)
    /// Each lets the reader take one more piece, so that no more than one waits in `events`.
    private let demands = AsyncStream.makeStream(of: Void.self)

    init(_ request: APIRequest, store: UploadStore, isDraining: @escaping @Sendable () -> Bool) {
        self.request = request
        self.store = store
        self.isDraining = isDraining
    }

    /// Appends the body to an upload that this request has claimed, and releases it.
    func run(on upload: Upload) async throws -> Upload {
        // A task of its own, so that a cancelled request still stores its last chunk.
        let task = Task {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { await readBody() }
                defer { group.cancelAll() }
                do {
                    return try await storeChunks(in: upload)
                } catch {
                    // If this fails too, the next HEAD fences the request off.
                    _ = try? await store.rows.release(upload)
                    throw error
                }
            }
        }
        return try await withTaskCancellationHandler {
            try await task.value
        } onCancel: {
            events.continuation.yield(.end(.failure(CancellationError())))
        }
    }

    private func readBody() async {
        do {
            var demand = demands.stream.makeAsyncIterator()
            for try await piece in request.http.body {
                events.continuation.yield(.piece(piece))
                guard await demand.next() != nil else { return }
            }
            events.continuation.yield(.end(.success(())))
        } catch {
            events.continuation.yield(.end(.failure(error)))
        }
    }

    private func storeChunks(in claimed: Upload) async throws -> Upload {
        var upload = claimed
        while true {
            let (chunk, ending) = try await nextChunk(of: upload)
            try await request.recheckAccess()
            guard let grown = try await store.append(chunk, to: upload, isLast: ending != nil) else {
                throw Superseded()
            }
            upload = grown
            guard let ending else { continue }
            try ending.get()
            return upload
        }
    }

    /// Collects bytes until they are worth storing, or the request ends.
    private func nextChunk(of upload: Upload) async throws -> (UploadedContent, Ending?) {
        let timer = Task {
            while (try? await Task.sleep(for: Self.interval)) != nil { events.continuation.yield(.tick) }
        }
        defer { timer.cancel() }
        var writer = try await store.beginChunk(of: upload)
        var count = 0
        var ending: Ending?
        collecting: for await event in events.stream {
            switch event {
            case .piece(let piece):
                count += piece.readableBytes
                guard count <= upload.size - upload.offset else { throw APIError.beyond(upload) }
                try await writer.append(piece)
                demands.continuation.yield()
            case .tick:
                ending = await reasonToStop(upload).map { .failure($0) }
                if ending != nil || UploadStore.isWorthStoring(count, in: upload) { break collecting }
            case .end(let end):
                ending = end
                break collecting
            }
        }
        let chunk = try await writer.finish()
        return (chunk, ending)
    }

    private func reasonToStop(_ upload: Upload) async -> (any Error)? {
        if isDraining() { return APIError.serviceUnavailable }
        // While Postgres is away the request goes on. Its next chunk meets the fence anyway.
        return (try? await store.rows.mustStop(upload)) == true ? Superseded() : nil
    }
}

extension APIError {
    static func beyond(_ upload: ResumableUploads.Upload) -> APIError {
        .tooLarge(message: "The upload lacks only \(upload.size - upload.offset) bytes of its Upload-Length.")
    }
}
