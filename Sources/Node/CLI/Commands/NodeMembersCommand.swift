import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxRuntime

extension NodeCommand {
    /// `flux node ls`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "ls", abstract: "List the nodes of the cluster.",
            discussion: """
                States: active is serving; draining is handing over its slots; left has shut down gracefully and may be \
                started again; dead was active or draining, but its heartbeats have stopped; unready takes no traffic; \
                unreachable sends heartbeats, but the asked node does not hear from it. PROBLEM says why, and from whom a node is \
                cut off. The last line has the cluster's version, and the nodes for which it waits during an upgrade.
                """, aliases: ["list"])

        @OptionGroup var options: AdminOptions

        func run() async throws {
            let answer = try await options.client().call(.GET, ClusterRoutes.root + "/nodes")
            options.show(answer) { answer in
                let rows = (answer["nodes"]?.arrayValue ?? []).map { node in
                    [
                        node["name"]?.stringValue ?? "", "\(node["id"]?.intValue ?? 0)",
                        node["address"]?.stringValue ?? "", NodeCommand.state(node), "\(node["slots"]?.intValue ?? 0)",
                        TextTable.moment(node["started_at"]), node["version"]?.stringValue ?? "",
                        node["problem"]?.stringValue ?? "",
                    ]
                }
                let summary = answer["cluster_version"]?["summary"]?.stringValue
                return TextTable.lines(
                    [["NAME", "ID", "ADDRESS", "STATE", "SLOTS", "STARTED", "VERSION", "PROBLEM"]] + rows)
                    + (summary.map { ["cluster version \($0)"] } ?? [])
            }
        }
    }

    /// `flux node status`.
    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show one node's status and its view of the cluster.",
            discussion: """
                `flux node ls` reads from Postgres. This shows the node's own view: which nodes it considers alive, which it \
                is connected to, how many slots each owns, and what is wrong with them. It works without Postgres.
                """)

        @OptionGroup var options: AdminOptions

        func run() async throws {
            let answer = try await options.client().call(.GET, ClusterRoutes.root + "/status")
            options.show(answer) { answer in
                let reasons = answer["reasons"]?.arrayValue?.compactMap(\.stringValue) ?? []
                let node = answer["node"] ?? [:]
                let own = TextTable.lines([
                    ["node", "\(answer["name"]?.stringValue ?? "") (\(answer["id"]?.intValue ?? 0))"],
                    ["cluster", answer["cluster"]?.stringValue ?? ""],
                    ["address", answer["address"]?.stringValue ?? ""],
                    ["version", "\(answer["version"]?.stringValue ?? ""), wire \(answer["wire"]?.stringValue ?? "")"],
                    ["ready", reasons.isEmpty ? "yes" : "no: " + reasons.joined(separator: "; ")],
                    ["state", NodeCommand.state(node)],
                    ["certificate expires", TextTable.moment(node["certified_until"])],
                    ["unowned slots", "\(answer["unowned_slots"]?.intValue ?? 0) of \(Slot.count)"],
                ])
                let members = (answer["view"]?.arrayValue ?? []).map { member in
                    let health = member["health"]?.stringValue ?? ""
                    // What a dead node last said of itself no longer holds.
                    let report: JSON? = health == "dead" ? .none : member
                    return [
                        member["name"]?.stringValue ?? "", health,
                        Self.word(report?["ready"]), Self.word(report?["postgres"]), Self.word(member["linked"]),
                        "\(member["slots"]?.intValue ?? 0)", member["problem"]?.stringValue ?? "",
                    ]
                }
                return own + [""]
                    + TextTable.lines(
                        [["NAME", "HEALTH", "READY", "POSTGRES", "LINKED", "SLOTS", "PROBLEM"]] + members)
            }
        }

        private static func word(_ value: JSON?) -> String {
            value?.boolValue.map { $0 ? "yes" : "no" } ?? "?"
        }
    }

    /// `flux node drain`.
    struct Drain: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Move all slots and clients of a node to the other nodes, and keep it running.",
            discussion: """
                Returns when the node is drained. It is then not ready, and gets no slots or clients until `flux node \
                undrain` or its next start. Sessions resume on the nodes that their clients reconnect to. The only node of a \
                cluster keeps its slots and clients.

                Exit status 16: the node still has slots, because it reaches no other node or at most half of the cluster; \
                1: it still has slots for another reason, which is printed. After a failure the node keeps draining: run the \
                command again to retry, or `flux node undrain` to cancel.
                """)

        /// Longer than the node takes: a minute for its slots, ten seconds for its clients, and the answers of Postgres.
        static let timeout = ClusterAdministration.drainTime + .seconds(60)

        @OptionGroup var options: AdminOptions

        func run() async throws {
            let answer = try await options.client().call(
                .POST, ClusterRoutes.root + "/drain", within: Self.timeout,
                ifUnanswered: ClusterAdministration.mayDrain)
            options.show(answer) { _ in ["drained"] }
        }
    }

    /// `flux node undrain`.
    struct Undrain: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Return a drained node to service.")

        @OptionGroup var options: AdminOptions

        func run() async throws {
            let answer = try await options.client().call(.POST, ClusterRoutes.root + "/undrain")
            options.show(answer) { _ in ["the node is active again"] }
        }
    }

    /// `flux node leave`.
    struct Leave: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Drain a node and shut it down gracefully.",
            discussion: """
                Drains the node, commits all accepted writes, and returns when the process has exited. A node that cannot be \
                drained keeps running and draining, with the exit statuses of `flux node drain`. The cluster's last node can \
                always leave. SIGTERM stops a node in any case; the others then take over its slots. A node that has left is \
                still a member and may be started again, also by a service manager that restarts it after exit status 0. To \
                remove it, run `flux node remove` on another node.

                A node that has left does not respond, so repeating the command fails with status 17. With --data-dir the \
                command checks that directory and succeeds.
                """)

        /// Longer than a drained node takes to end what is open.
        private static let timeout = Duration.seconds(90)

        @OptionGroup var options: AdminOptions

        @Option(
            help: "The node's data directory on this machine: shows whether an unreachable node has left.",
            completion: .directory)
        var dataDir: String?

        func run() async throws {
            let client = try options.client()
            let answer: JSON
            do {
                answer = try await client.call(
                    .POST, ClusterRoutes.root + "/leave", within: Drain.timeout,
                    ifUnanswered: "The node may still leave.")
            } catch let failure as CommandFailure where failure.status == .noNode && hasLeft {
                options.show(["leaving": false]) { _ in ["has left already"] }
                return
            }
            let end = ContinuousClock.now + Self.timeout
            while await client.isAnswered() {
                guard ContinuousClock.now < end else {
                    throw CommandFailure(
                        .failure, "the node has not exited after \(TimeText.text(Self.timeout)); see its log")
                }
                try await Task.sleep(for: .milliseconds(100))
            }
            options.show(answer) { _ in ["left"] }
        }

        private var hasLeft: Bool { dataDir.map(DepartureMarker.isIn) ?? false }
    }

    /// `flux node remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Permanently remove a dead node.",
            discussion: """
                Its certificate is revoked, its slots are released, and its name can be reused. A running node cannot be \
                removed: use `flux node leave` first. Removing a node twice is not an error.
                """
        ).withExamples(["flux node remove chat-3"])

        @OptionGroup var options: AdminOptions
        @OptionGroup var consent: TerminalConsent

        @Flag(help: "Remove it even if it may have files that no other node has copied.")
        var loseFiles = false

        @Argument(help: "The node's name.")
        var name: String

        func run() async throws {
            guard ConfigurationValueType<String>.nodeName.parse(.scalar(name)) != nil else {
                throw CommandFailure(.usage, "\(name): invalid node name")
            }
            try consent.ask(
                "This permanently removes the node \(name), and revokes its certificate."
                    + (loseFiles ? " Files that only this node has are lost." : ""))
            let answer = try await options.client().call(
                .DELETE, ClusterRoutes.root + "/nodes/\(name)", body: ["lose_files": .bool(loseFiles)])
            options.show(answer) { answer in
                [answer["removed"]?.boolValue == true ? "removed" : "was already removed"]
            }
        }
    }

    /// A node's state in a word.
    private static func state(_ node: JSON) -> String {
        let state = node["state"]?.stringValue ?? "unknown"
        guard state != "left" else { return state }
        // While commits are slow, the heartbeats of a node that answers its peers are late too.
        let isDead = node["alive"]?.boolValue == false && node["health"]?.stringValue != "alive"
        return node["condition"]?.stringValue ?? (isDead ? "dead" : state)
    }
}
