import FluxAPI
import FluxCore
import FluxOutgoing
import NIOHTTP1

/// Makes the fetches of all plugins on a node. It caches responses, joins equal requests, and keeps a pace for each host.
///
/// It makes 32 requests at once, and caches 32 MiB. Its cache and its pace for each host are in memory, so nodes do not
/// share them.
@PluginActor
final class PluginFetcher {
    typealias Outcome = Result<FetchResponse, OutgoingError>

    private struct CacheKey: Hashable {
        let url: String
        let isPartial: Bool
    }

    private let outgoing: OutgoingHTTP
    private let userAgent: String
    private var cache = GenerationCache<CacheKey, FetchResponse>(
        generationLimit: PluginLimits.fetchCacheBytes / 2, cost: \.size)
    private let loads = SharedLoads<CacheKey, Outcome>()
    private var pace = FetchPace()
    private var running = 0

    nonisolated init(_ outgoing: OutgoingHTTP, userAgent: String) {
        self.outgoing = outgoing
        self.userAgent = userAgent
    }

    /// The response to one request, which may be a redirect.
    /// - Parameter beforeWrite: runs after all waiting, and may stop the request.
    func response(
        to fetch: PluginFetch, at address: WebAddress, by botID: UserID, budget: FetchBudget,
        beforeWrite: () async throws -> Void
    ) async throws -> Outcome {
        guard fetch.isShared else {
            if let refusal = await takeTurn(at: address, by: botID, budget) { return refusal }
            defer { running -= 1 }
            if fetch.isWrite { try await beforeWrite() }
            let outcome = await exchange(fetch, at: address, by: botID, validators: [], budget)
            for isPartial in [false, true] where fetch.isWrite {
                cache.remove(CacheKey(url: address.url, isPartial: isPartial))
            }
            return outcome
        }
        let key = CacheKey(url: address.url, isPartial: fetch.isPartial)
        if let cached = cache.find(key), cached.isFresh(at: .now) { return .success(cached) }
        guard let outcome = await loads.running[key]?.value else {
            return await loads.task(for: key, on: PluginActor.shared) {
                await self.load(key, fetch, at: address, budget)
            }.value
        }
        guard (try? outcome.get())?.isPrivate == true else { return outcome.map(\.withoutCookies) }
        return await load(key, fetch, at: address, budget)
    }

    private func load(_ key: CacheKey, _ fetch: PluginFetch, at address: WebAddress, _ budget: FetchBudget) async
        -> Outcome
    {
        if let refusal = await takeTurn(at: address, by: nil, budget) { return refusal }
        defer { running -= 1 }
        let cached = cache.find(key)
        let outcome = await exchange(fetch, at: address, by: nil, validators: cached?.validators ?? [], budget)
        guard var response = try? outcome.get() else { return outcome }
        if response.status == 304, let cached { response = cached.confirmed(by: response) }
        if response.isCacheable {
            cache.insert(response.withoutCookies, for: key)
        } else if response.status != 429, response.status < 500 {
            cache.remove(key)
        }
        return .success(response)
    }

    /// Waits until a request may leave, and counts it as running. Otherwise it returns what stands in for the response.
    private func takeTurn(at address: WebAddress, by botID: UserID?, _ budget: FetchBudget) async -> Outcome? {
        let start = ContinuousClock.now
        defer { budget.waiting -= .now - start }
        func refusal(_ hold: FetchPace.Hold) -> Outcome { .success(FetchResponse(hold, at: .now)) }
        if let hold = pace.hold(on: address, for: botID, at: start) { return refusal(hold) }
        do {
            // A redirect within a host is part of the same visit.
            if budget.hosts.insert(address.hostField).inserted {
                let (turn, isTaken) = pace.takeTurn(at: address, from: start, within: budget.waiting)
                guard isTaken else { return refusal(.init(status: 429, until: turn)) }
                if turn > start { try await Task.sleep(until: turn) }
            }
            while running >= PluginLimits.concurrentFetches {
                guard .now - start < budget.waiting else {
                    return refusal(.init(status: 429, until: .now + PluginLimits.fetchTime))
                }
                try await Task.sleep(for: .milliseconds(250))
            }
        } catch {
            return .failure(.timedOut)
        }
        if let hold = pace.hold(on: address, for: botID, at: .now) { return refusal(hold) }
        running += 1
        return nil
    }

    private func exchange(
        _ fetch: PluginFetch, at address: WebAddress, by botID: UserID?, validators: [(String, String)],
        _ budget: FetchBudget
    ) async -> Outcome {
        let start = ContinuousClock.now
        defer { budget.sending -= .now - start }
        let request = OutgoingRequest(
            fetch.method, address, headers: fetch.fields(userAgent: userAgent) + validators,
            body: fetch.body, chosenBy: .user, timeLimit: max(.zero, budget.sending))
        let outcome = await Self.send(request, limit: fetch.bodyLimit, with: outgoing)
        if let response = try? outcome.get(), let delay = response.retryDelay {
            pace.hold(address, for: botID, status: response.status, from: .now, delay: delay)
        }
        return outcome
    }

    /// Decoding a large response must not hold up the other plugins.
    private nonisolated static func send(_ request: OutgoingRequest, limit: BodyLimit, with outgoing: OutgoingHTTP)
        async -> Outcome
    {
        await withTaskExecutorPreference(globalConcurrentExecutor) {
            do throws(OutgoingError) {
                return .success(try FetchResponse(await outgoing.send(request) { _ in limit }, limit: limit))
            } catch {
                return .failure(error)
            }
        }
    }
}

/// What one fetch has left for its redirects.
@PluginActor
final class FetchBudget {
    var waiting = PluginLimits.fetchWait
    var sending = PluginLimits.fetchTime
    /// Those at which it has had its turn.
    var hosts: Set<String> = []
}
