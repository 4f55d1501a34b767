import FluxAPI
import FluxCommands
import FluxConfiguration
import FluxCore
import FluxOutgoing
import FluxRealtime
import FluxStore
import Logging
import NIOConcurrencyHelpers

/// The settings that are equal on every node, as this node follows them. Postgres holds them; a change is in force within a second.
final class SharedSettings: AdministeredSettings {
    /// The values in the forms that their readers need, so that no request converts them.
    struct Rules: Sendable {
        let values: StoredSettings.Values
        let chat: ChatRules
        let rateLimits: RateLimitConfiguration
        let gatewayPayloads: RateWindow.Rule
        let uploads: MultipartLimits
        /// Nil if the operator has not chosen.
        let registration: RegistrationGate.Mode?
        let homes: HomePolicy
        /// Nil for the client's own.
        let colors: String?

        init(_ values: StoredSettings.Values, over own: NodeConfiguration) {
            let configuration = own.sharing(values)
            self.values = values
            var chat = ChatRules()
            chat.messageLength = configuration.limits.messageLength
            chat.restoreSeconds = configuration.restorePeriod.components.seconds
            chat.channelLimits = configuration.rateLimits.forChannels
            chat.presenceChanges = configuration.rateLimits.presence
            self.chat = chat
            rateLimits = configuration.rateLimits.forAPI
            gatewayPayloads = configuration.rateLimits.gateway
            uploads = MultipartLimits(fileBytes: configuration.limits.attachmentBytes)
            registration = configuration.authentication.registration.map { .init(rawValue: $0.rawValue) ?? .closed }
            homes = configuration.signIn.homes
            colors = configuration.web.colors == NodeConfiguration.Web().colors ? nil : configuration.web.colors
        }
    }

    private let database: Database
    private let store: StoredSettings
    private let own: NodeConfiguration
    private let rules: NIOLockedValueBox<Rules>
    private let logger: Logger

    /// Tells the cluster what was edited in the node's configuration, and logs where that is overruled.
    init(_ own: NodeConfiguration, writtenKeys: [String: Int], node: UInt16, database: Database, logger: Logger)
        async throws(StoreError)
    {
        self.database = database
        store = StoredSettings(database)
        self.own = own
        self.logger = logger
        // A key without a value chooses nothing.
        let shared = ConfigurationSchema.sharedKeys.reduce(into: StoredSettings.Values()) {
            $0[$1.path] = $1.read(own)?.scalarText
        }
        let configured = ConfiguredSettings(
            values: own.sharedValues, written: writtenKeys.filter { shared[$0.key] != nil },
            pinned: ConfigurationSchema.pinnedValues)
        let (before, after, deleted) = try await store.start(node: node, configured: configured)
        rules = NIOLockedValueBox(Rules(after, over: own))
        logChanges(from: before, to: after)
        let written = configured.pinned.merging(configured.values) { $1 }
        for key in configured.keys.sorted() where after[key] != written[key] {
            logger.warning(
                "the cluster's setting overrules this node's; `flux config set` changes it for all nodes",
                metadata: [
                    "key": "\(key)", "node": "\(written[key] ?? "default")",
                    "cluster": "\(after[key] ?? "default")",
                ])
        }
        for (key, value) in after where deleted.contains(key) {
            logger.warning(
                "a key was deleted from this node's configuration, but a command or another node sets it; `flux config set` changes it",
                metadata: ["key": "\(key)", "cluster": "\(value)"])
        }
        if current(\.registration) == nil, own.isPublic {
            logger.notice(
                "auth.registration is not set and the address is public, so people need an invite to register",
                metadata: ["first_account": "flux admin user create NAME --administrator"])
        }
    }

    /// One of the rules in force.
    func current<Rule>(_ rule: (Rules) -> Rule) -> Rule { rules.withLockedValue { rule($0) } }

    /// Admits new accounts by `auth.registration`.
    var registrationGate: RegistrationGate {
        RegistrationGate(
            database, mode: { self.current(\.registration) ?? self.usualRegistration },
            refresh: { try await self.refresh() })
    }

    /// The mode of a server whose operator has not chosen one.
    private var usualRegistration: RegistrationGate.Mode {
        own.isPublic && database.version.allows(.seven) ? .invitation : .open
    }

    /// While Postgres is away the last values stand.
    var job: Job { Job("settings.refresh", every: .seconds(1)) { try await self.refresh() }.onChange(in: database) }

    private func refresh() async throws {
        let (before, values) = (current(\.values), try await store.values())
        guard values != before else { return }
        let next = Rules(values, over: own)
        rules.withLockedValue { $0 = next }
        logChanges(from: before, to: values)
        // A job may have run since the commit, and gone to sleep by the former values.
        database.changes.signal()
    }

    private func logChanges(from before: StoredSettings.Values, to after: StoredSettings.Values) {
        for key in Set(before.keys).union(after.keys).sorted() where before[key] != after[key] {
            logger.info(
                "a setting of the cluster changed", metadata: ["key": "\(key)", "value": "\(after[key] ?? "default")"])
        }
    }

    // MARK: For the admin API

    /// `{settings: [{key, value, default}]}`.
    func list() async throws(StoreError) -> JSON {
        let (values, preset) = (try await store.values(), NodeConfiguration())
        let rows = ConfigurationSchema.sharedKeys.map { key -> JSON in
            let usual =
                key.path == "auth.registration" ? usualRegistration.rawValue : key.read(preset)?.scalarText ?? ""
            return ["key": .string(key.path), "value": .string(values[key.path] ?? usual), "default": .string(usual)]
        }
        return ["settings": .array(rows)]
    }

    func change(_ key: String, to value: String) async throws -> JSON {
        do {
            return try await set(key, to: value)
        } catch {
            guard error.status == .usage else { throw APIError.serviceUnavailable }
            throw APIError.form(["value"], code: "BASE_TYPE_INVALID", message: error.message)
        }
    }

    /// Changes a setting for all nodes: `{key, value}`. It holds on this node when this returns.
    func set(_ path: String, to text: String) async throws(CommandFailure) -> JSON {
        guard let key = ConfigurationSchema.sharedKeys.first(where: { $0.path == path }) else {
            let hint =
                ConfigurationSchema.keys.contains { $0.path == path }
                ? "each node has it in its own configuration" : "`flux config shared` lists them"
            throw CommandFailure(.usage, "\(path) is not a shared setting; \(hint)")
        }
        var changed = NodeConfiguration()
        guard key.write(.scalar(text.normalized), &changed) else { throw CommandFailure(.usage, key.refusal(of: text)) }
        let value = key.read(changed) == key.read(NodeConfiguration()) ? nil : key.read(changed)?.scalarText
        do { try await store.set(path, to: value) } catch { throw CommandFailure(error) }
        await logger.attempt("read a changed setting") { try await refresh() }
        return ["key": .string(path), "value": .string(key.read(changed)?.scalarText ?? "")]
    }
}

extension NodeConfiguration {
    /// Whether other machines may reach the client port, directly or through a proxy.
    fileprivate var isPublic: Bool {
        let hosts = [listen.host] + (publicURL.map { [WebAddress($0)?.host ?? ""] } ?? [])
        return hosts.contains { !Endpoint.isLoopback($0) && !$0.hasSuffix(".localhost") }
    }
}
