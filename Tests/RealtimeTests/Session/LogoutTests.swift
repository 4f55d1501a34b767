import FluxCluster
import FluxCore
import Testing

@testable import FluxCommands
@testable import FluxRealtime

/// Ending a login closes its sessions, wherever they live and whichever node is asked.
@Suite(.serialized, .timeLimit(.minutes(3))) struct LogoutTests {
    private static let login = LoginID(41)

    /// A person whose actor lives on a given node.
    private func person(on owner: Int, of cluster: TestCluster) async throws -> Caller {
        while true {
            let person = try await cluster.nodes[0].person("p\(try cluster.nodes[0].realtime.mintID())")
            if try cluster.owner(of: Slot(of: person.userID)) == owner { return person }
        }
    }

    private func connect(_ person: Caller, to node: TestNode, login: LoginID = login) async throws -> TestClient {
        let client = TestClient(node: node, caller: person, loop: 0, login: login)
        try await client.identify()
        return client
    }

    /// Takes a session off its user's stream, so that only a call to its actor can close it. Waits until the user has the address.
    private func leaveStream(_ journey: Journey, on node: TestNode, owner: TestNode) async throws {
        let (key, user) = (try #require(SessionKey(journey.identifier)), journey.member.userID)
        let address = await node.run(on: journey.client.loop) { loop in
            loop.sessions[key]?.unsubscribe(from: .user(user))
            return loop.sessions[key]?.actor?.id
        }
        try #require(address != nil)
        while await owner.run(
            on: owner.mesh.index(of: Slot(of: user)),
            { $0.userActors[user]?.assumeIsolated { $0.presence.references.contains { $0.address == address } } })
            != true
        { try await Task.sleep(for: .milliseconds(5)) }
    }

    /// The session begins on loop 0 of node 0. Its user lives on the other node than the one that it ends on.
    @Test(arguments: [(node: 0, loop: 0), (node: 0, loop: 1), (node: 1, loop: 0), (node: 1, loop: 1)])
    func aSessionIsClosedThroughItsActorWhereverItHasMoved(node: Int, loop: Int) async throws {
        try await TestCluster.run(nodes: 2) { cluster in
            let (home, other) = (cluster.nodes[node], cluster.nodes[1 - node])
            let person = try await person(on: 1 - node, of: cluster)
            let bystander = try await connect(person, to: home, login: LoginID(42))
            var journey = Journey(try await connect(person, to: cluster.nodes[0]))
            journey.rest()
            try await journey.resume(on: home, loop: loop)
            await journey.untilResumed()
            try await leaveStream(journey, on: home, owner: other)

            try await other.realtime.loginEnded(Self.login, of: person.userID)
            await journey.client.until { _, _, closed in closed == .authenticationFailed }
            #expect(bystander.closed == nil)
            #expect(await home.realtime.census().sessions == 1)

            try await leaveStream(Journey(bystander), on: home, owner: other)
            try await home.realtime.credentialsRevoked(of: person.userID)
            await bystander.until { _, _, closed in closed == .authenticationFailed }
        }
    }

    @Test func aDetachedSessionCannotBeResumed() async throws {
        try await TestCluster.run(nodes: 2) { cluster in
            let person = try await person(on: 0, of: cluster)
            let client = try await connect(person, to: cluster.nodes[1])
            await client.drop()
            try await cluster.nodes[0].realtime.loginEnded(Self.login, of: person.userID)
            for node in cluster.nodes {
                await #expect(throws: SessionRefusal.invalidSession(resumable: false)) {
                    try await TestClient(node: node, caller: person, loop: 0).resume(client.sessionID, after: 1)
                }
            }
        }
    }

    @Test func aSessionThatItsUserDoesNotKnowIsClosedByTheStream() async throws {
        try await TestCluster.run(nodes: 2) { cluster in
            let (owner, person) = (cluster.nodes[0], try await person(on: 0, of: cluster))
            let client = try await connect(person, to: cluster.nodes[1])
            // As a new owner begins.
            await owner.run(on: owner.mesh.index(of: Slot(of: person.userID))) { loop in
                loop.userActors[person.userID]?.assumeIsolated { $0.presence = PresenceTable() }
            }
            try await owner.realtime.loginEnded(Self.login, of: person.userID)
            #expect(client.closed == .authenticationFailed)
        }
    }

    @Test func aSessionThatIsMovingIsClosed() async throws {
        try await TestCluster.run(nodes: 2) { cluster in
            for round in 0..<20 {
                let person = try await person(on: round % 2, of: cluster)
                let first = try await connect(person, to: cluster.nodes[0])
                let second = TestClient(node: cluster.nodes[1], caller: person, loop: 1, login: Self.login)
                async let resumed: Void? = try? second.resume(first.sessionID, after: 1)
                // Each round meets the move at another step.
                try await Task.sleep(for: .microseconds(round * 200))
                try await cluster.nodes[0].realtime.loginEnded(Self.login, of: person.userID)
                if await resumed != nil { await second.until { _, _, closed in closed == .authenticationFailed } }
                for node in cluster.nodes {
                    while await node.realtime.census().sessions > 0 { try await Task.sleep(for: .milliseconds(5)) }
                }
            }
        }
    }
}
