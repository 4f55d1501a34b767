import FluxPictures
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix

/// Looks at uploaded pictures, one a thread, on a few threads of its own: not even a picture that was made to be slow holds up
/// anything else, and how much memory they take together has a bound.
public final class PictureReader: Sendable {
    /// The largest file that is looked at. A larger one is kept as it came.
    static let byteLimit = 64 << 20
    /// So many pictures may wait; while there are more, they get no ThumbHash, which is what takes the time.
    static let unhurriedPictures = 32

    private let threads: NIOThreadPool
    private let waiting = NIOLockedValueBox(0)

    /// Starts the threads; half of the machine's, so that there is always one for others.
    public init(threads count: Int = max(1, System.coreCount / 2)) {
        threads = NIOThreadPool(numberOfThreads: count)
        threads.start()
    }

    deinit { threads.shutdownGracefully { _ in } }

    /// Reads a picture's properties; nil for a file that is none of the four formats, too large, or broken.
    func read(_ content: UploadedContent) async throws -> UploadedPicture? {
        guard content.size <= Self.byteLimit else { return nil }
        let isUnhurried = waiting.withLockedValue { waiting in
            waiting += 1
            return waiting <= Self.unhurriedPictures
        }
        defer { waiting.withLockedValue { $0 -= 1 } }
        return try await threads.runIfActive {
            UploadedPicture(try content.readBlocking(0..<content.size), hashing: isUnhurried)
        }
    }

    /// An MP4, QuickTime, HEIF or AVIF file without what its camera wrote. Any other file comes back as it is.
    func cleanMedia(_ content: UploadedContent) async throws -> UploadedContent {
        let clean = try await threads.runIfActive { try CleanMedia(size: content.size, read: content.readBlocking) }
        return clean.map { UploadedContent($0, of: content) } ?? content
    }
}
