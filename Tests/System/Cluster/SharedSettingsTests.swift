import FluxCore
import Testing

/// Clients meet the same rules on every node.
@Suite(.timeLimit(.minutes(5))) struct SharedSettingsTests {
    private func waitForLength(_ length: Int, on cluster: ClusterProcess) async throws {
        for node in cluster.nodes {
            _ = try await eventually("\(node.name) to take \(length) characters") {
                let limits = try await node.client().send(.GET, "/api/v10/gateway").body["limits"]
                return limits?["message_length"]?.intValue == length ? true : nil
            }
        }
    }

    @Test func theClusterKeepsThemAndChangesThemForAll() async throws {
        try await ClusterProcess.with(1) { cluster in
            func config(_ words: String...) async throws -> (isDone: Bool, text: String) {
                let run = try await ChildProcess.run(["config"] + words + ["--admin", cluster[0].adminURL])
                return (run.ending == .exit(0), run.output + run.errors)
            }
            // A newcomer follows the cluster, and says so.
            try await cluster.add(environment: ["FLUX_LIMITS_MESSAGE_LENGTH": "10"])
            try await waitForLength(2_000, on: cluster)
            #expect(cluster[1].log.contains("the cluster's setting overrules this node's"))

            #expect(try await config("set", "auth.registration", "closed").isDone)
            #expect(try await config("set", "limits.message_length", "4000").isDone)
            try await waitForLength(4_000, on: cluster)
            #expect(try await config("shared").text.contains(/limits.message_length +4000 +2000/))
            let population = try await Population.make(on: cluster[0], people: 1)
            let messages = "/api/v10/channels/\(population.channels[0])/messages"
            for node in cluster.nodes {
                for (length, status) in [(4_000, 200), (4_001, 400)] {
                    let body: JSON = ["content": .string(String(repeating: "a", count: length))]
                    #expect(try await node.client(population.people[0]).send(.POST, messages, body).status == status)
                }
                let account: JSON = ["username": "late", "password": "long enough, this one"]
                #expect(try await node.client().send(.POST, "/api/v10/auth/register", account).status == 403)
            }

            #expect(try await config("set", "limits.message_length", "many").text.contains("is invalid; allowed:"))
            #expect(try await config("set", "listen", "a:1").text.contains("each node has it in its own configuration"))

            // A restart changes nothing, but one with an edited configuration changes all nodes.
            try await cluster[1].kill()
            try await cluster.restart(1)
            try await waitForLength(4_000, on: cluster)
            try await cluster[1].kill()
            try await cluster.restart(1, environment: ["FLUX_LIMITS_MESSAGE_LENGTH": "300"])
            try await waitForLength(300, on: cluster)
            #expect(try await config("shared").text.contains(/auth.registration +closed/))
        }
    }
}
