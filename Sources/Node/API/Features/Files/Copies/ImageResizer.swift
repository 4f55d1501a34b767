import FluxCore
import FluxFiles
import FluxPictures
import FluxSecurity
import Logging
import Metrics
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix

/// Answers requests for a picture in another size or format. Where no copy can be made, the original is sent instead.
public final class ImageResizer: Sendable {
    /// A picture that copies are made of.
    struct Source: Sendable {
        /// Its storage key or URL.
        let name: String
        /// How long its copies are kept.
        var lifetime = Duration.seconds(30 * 86_400)
        /// Nil if it is gone.
        let open: @Sendable (RequestedRange?) async throws -> OpenObject?
    }

    private struct OverBudget: Error {}

    /// What an operator does if the library is missing.
    public static let remedy = "Install libvips (apt-get install libvips42), and restart the node."

    let cache: ImageCache
    private let converter: ImageConverter
    /// By client address.
    private let queue: FairQueue<[UInt8]>
    private let budget = NIOLockedValueBox(ConversionBudget())
    private let threads: NIOThreadPool
    private let logger: Logger

    /// Uses half of the machine's cores, and at most 4.
    public init(cache: ImageCache, converter: ImageConverter = .shared, logger: Logger) {
        self.cache = cache
        self.converter = converter
        self.logger = logger
        let count = min(4, max(1, System.coreCount / 2))
        queue = FairQueue(running: count, runningPerOwner: count)
        threads = NIOThreadPool(numberOfThreads: count)
        threads.start()
    }

    deinit { threads.shutdownGracefully { _ in } }

    public var jobs: [Job] {
        [
            Job("images.check") { [self] in
                do {
                    try await threads.runIfActive { try self.converter.check() }
                } catch let failure as ImageConverter.Failure {
                    logger.warning(
                        "Pictures are served in full size, without placeholders, and HEIC is not shown: \(failure). \(Self.remedy)"
                    )
                }
            },
            // Often, because a worker that has died and is not waited for hides a dead Postgres from `Orphans`.
            Job("images.stop_workers", every: .seconds(5)) { [converter] in converter.stopWorkers(idleFor: .seconds(60))
            }.when { [converter] in converter.hasIdleWorkers },
            Job("images.expire", every: .seconds(600)) { [cache] in try await cache.removeExpired() },
        ]
    }

    /// The response with a copy. Nil if the original is to be sent, for which `response` is then ready.
    func answer(
        _ request: APIRequest, with variant: ImageVariant, of source: Source, as response: inout FileResponse
    ) async throws -> APIResponse? {
        // A copy is served only while its original is there, so a deletion takes effect at once.
        let start = try await source.start()
        guard let type = PictureInfo.contentType(of: start.bytes), start.size <= ImageConverter.byteLimit else {
            return nil
        }
        let client = request.context.clientAddress.limitingPrefix
        do {
            let copy = try await cache.open(.init(source.name, variant: variant.name), lifetime: source.lifetime) {
                let now = NIODeadline.now().uptimeNanoseconds / 1_000_000
                guard self.budget.withLockedValue({ $0.take(of: source.name, for: client, at: now) }) else {
                    throw OverBudget()
                }
                return try await self.queue.run(for: client) { try await self.make(variant, of: source) }
            }
            return copy.size == 0 ? nil : try await response.picture(copy, to: request)
        } catch let error as APIError where error == .notFound {
            throw error
        } catch {
            // The node is busy, its disk or the budget is used up, or few browsers can show the original: a later request may fare better.
            if !(error is ImageCache.Failure) || type == "image/heic" { response.forbidCaching() }
            return nil
        }
    }

    /// An empty copy stands for the original.
    private func make(_ variant: ImageVariant, of source: Source) async throws -> [UInt8] {
        guard let original = try await source.open(nil) else { throw APIError.notFound }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(original.size)
        while let piece = try await original.reader.next() { bytes += piece.readableBytesView }
        do {
            return try await threads.runIfActive { [bytes] in
                guard let conversion = PictureInfo(bytes).flatMap(variant.conversion) else { return [] }
                let copy = try self.converter.convert(bytes, conversion)
                Self.count("done")
                return copy
            }
        } catch let failure as ImageConverter.Failure {
            if case .failed = failure { Self.count("failed") } else { Self.count("unavailable") }
            logger.debug("picture not converted", metadata: ["reason": "\(failure)"])
            throw ImageCache.Failure(retryAfter: .seconds(600))
        }
    }

    private static func count(_ outcome: String) {
        Counter(label: "flux_image_conversions_total", dimensions: [("outcome", outcome)]).increment()
    }
}

extension ImageResizer.Source {
    /// Its size, and the bytes that tell its type. Throws 404 if it is gone.
    func start() async throws -> (bytes: [UInt8], size: Int) {
        do {
            guard let object = try await open(.from(0, through: 63)) else { throw APIError.notFound }
            var bytes: [UInt8] = []
            while bytes.count < 64, let piece = try await object.reader.next() { bytes += piece.readableBytesView }
            return (bytes, object.size)
        } catch StorageError.unsatisfiable {
            return ([], 0)
        }
    }
}

extension ImageVariant {
    /// Reads `width`, `height`, `size`, `format` and `animated`. Nil if the request asks for none of them, and has no `format` by its path.
    ///
    /// A value that cannot be used is ignored, because programs have always got the file for it.
    init?(_ query: QueryParameters, format implied: ImageHeader.Format? = nil) {
        func pixels(_ name: String) -> Int? { try? query.integer(name, in: 1...Int.max) }
        let (width, height) = (pixels("width") ?? pixels("size"), pixels("height") ?? pixels("size"))
        let isAnimated = try? query.flag("animated")
        let format = query["format"].flatMap { ImageHeader.Format(extension: $0) } ?? implied
        guard width != nil || height != nil || format != nil || isAnimated == false else { return nil }
        self.init(width: width, height: height, format: format, keepsAnimation: isAnimated != false)
    }
}
