import FluxAPI
import FluxConfiguration
import FluxCore
import FluxData
import FluxOutgoing
import FluxSecurity
import FluxStore
import Foundation
import Logging
import NIOConcurrencyHelpers

/// Looks for the server whose backup this one was restored from, and makes this one the real one if that is gone.
///
/// It looks at the backup's `public_url` and `listen`, and removes `restored-copy.json` at once if `public_url` leads
/// to this node. If it finds no server, it removes that file after a wait, which a loopback address does not need. A
/// copy that has seen its original stays one until it is promoted or `public_url` leads to it.
struct OriginalWatch: Sendable {
    /// For so long, an address that does not answer may be due to this machine's network.
    private static let patience = Duration.seconds(60)
    private static let timeout = Duration.seconds(5)

    private let configuration: NodeConfiguration
    private let cluster: ClusterID
    private let database: Database
    private let logger: Logger
    /// Not the node's client, which a copy cannot use.
    private let http = OutgoingHTTP()
    private let begun = ContinuousClock.now
    private let activity: NIOLockedValueBox<TargetActivity>

    /// None unless the server is a copy. The node's start waits for the first answer.
    static func jobs(_ configuration: NodeConfiguration, store: NodeStore, logger: Logger) -> [Job] {
        guard configuration.isRestoredCopy else { return [] }
        logger.notice("\(RestoredCopy.refusal); it looks for its original")
        let watch = OriginalWatch(configuration, store: store, logger: logger)
        let executor = BlockingExecutor()
        let job = Job("copy.watch", every: .seconds(5), startupWait: timeout * 2) {
            try await withTaskExecutorPreference(executor) { try await watch.look() }
        }
        return [job.when { configuration.isRestoredCopy }]
    }

    private init(_ configuration: NodeConfiguration, store: NodeStore, logger: Logger) {
        self.configuration = configuration
        self.logger = logger
        cluster = store.identity.cluster
        database = store.database
        activity = NIOLockedValueBox(TargetActivity(configuration.backup))
    }

    private func look() async throws {
        let directory = configuration.dataDirectory
        guard let copy = try RestoredCopy.read(in: directory), copy.state != .chosen else { return }
        guard let next = copy.after(try await sighting(of: copy)) else {
            try RestoredCopy.remove(in: directory)
            return logger.notice("the original is gone, so this server takes its place")
        }
        // The operator may have promoted it meanwhile.
        guard next != copy, configuration.isRestoredCopy else { return }
        try next.write(in: directory)
        logger.warning("the original still runs, so this server stays a copy: it sends nothing and makes no backups")
    }

    private func sighting(of copy: RestoredCopy) async throws -> RestoredCopy.Sighting {
        var answers: [RestoredCopy.Sighting] = []
        for address in copy.addresses { answers.append(await ask(address, for: copy)) }
        if answers.contains(.original) { return .original }
        // Only the public address can show that the original is gone. Every machine may have the other one.
        let answer = answers.first ?? .uncertain
        guard answer == .uncertain, copy.state == .undecided else { return answer }
        var target = activity.withLockedValue(\.self)
        let found = try await target.sighting()
        activity.withLockedValue { $0 = target }
        return found == .nothing && .now < begun + Self.patience ? .uncertain : found
    }

    private func ask(_ origin: String, for copy: RestoredCopy) async -> RestoredCopy.Sighting {
        guard let address = WebAddress(origin + ProxyRoute.path) else { return .uncertain }
        // On this machine, no firewall or route can hide the original.
        let isLocal = Endpoint.isLoopback(address.host)
        do {
            let response = try await http.send(
                OutgoingRequest(.GET, address, chosenBy: .operator, timeLimit: Self.timeout))
            let answer = try? JSON.parse(response.body)
            if answer?["restore"]?.stringValue == ProxyRoute.restoreMark(of: cluster, in: database) { return .itself }
            return answer?["server"]?.stringValue == copy.mark ? .original : isLocal ? .nothing : .uncertain
        } catch {
            // It may hang, or have a certificate that this machine does not trust.
            guard isLocal, await !Endpoint(host: address.host, port: address.port).acceptsConnections() else {
                return .uncertain
            }
            return .nothing
        }
    }
}
