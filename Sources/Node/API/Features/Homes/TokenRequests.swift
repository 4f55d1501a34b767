import FluxCore
import FluxSecurity

/// The limits of a route on which another server presents a batch of tokens.
struct TokenRequests: Sendable {
    /// The most tokens of one request.
    static let batchSize = 50
    static let tokens = Schema.list(.text, 1, batchSize)

    /// By address. A server needs more requests the more people it has, so it takes turns instead of having a rate limit.
    /// Requests with the flag cost more, and have the second queue.
    private let queues = (0..<2).map { _ in
        FairQueue<[UInt8]>(running: 4, runningPerOwner: 1, waiting: 256, waitingPerOwner: 16, wait: .seconds(5))
    }

    /// - Parameter respond: gets the tokens' hashes, and whether the body's field `flag` is true.
    func answer(
        _ request: APIRequest, flag: String? = nil, _ respond: @Sendable ([[UInt8]], Bool) async throws -> JSON
    ) async throws -> APIResponse {
        var body = BodyReader(try await request.json(limit: 16 << 10))
        let tokens = body.require("tokens", body.list("tokens", count: 1...Self.batchSize)) ?? []
        let isSet = flag.flatMap { body.bool($0).value } ?? false
        try body.finish()
        let hashes = tokens.map { Digest.sha256(($0.stringValue ?? "").utf8) }
        return try await queues[isSet ? 1 : 0].run(for: request.context.clientAddress.limitingPrefix) {
            .secret(try await respond(hashes, isSet))
        }
    }
}

extension Array {
    /// In pieces that fit into one request to another server.
    var tokenBatches: [[Element]] {
        stride(from: 0, to: count, by: TokenRequests.batchSize).map {
            Array(self[$0...].prefix(TokenRequests.batchSize))
        }
    }
}
