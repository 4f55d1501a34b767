import FluxCluster
import Testing

/// Distributed funcs that go by a number instead of Swift's name for them.
@Suite struct NumberedMethodTests {
    /// The two nodes agree only on what their version puts on the wire.
    @Test(arguments: [1, 2] as [UInt8]) func versionOneCallsByNameAndLaterOnesByNumber(version: UInt8) async throws {
        let dialect = WireDialect(versions: WireVersionRange(oldest: .oldest, current: WireVersion(rawValue: version)))
        try await TestCluster.run(nodes: 2, dialects: [dialect, dialect]) { cluster throws in
            for node in cluster.nodes {
                node.system.register(
                    "increase", number: version == 1 ? 900 + node.id.rawValue : 900,
                    firstName: version == 1 ? "former" : "former \(node.id)"
                ) { (counter: Counter, arguments) in try await counter.increase(by: arguments.next()) }
            }
            #expect(try await cluster.nodes[0].counter(1).increase(by: 2) == 2)
            #expect(try await cluster.nodes[1].counter(1).increase(by: 3) == 5)
            // A func whose number was forgotten fails on one node already.
            await #expect(throws: CallError.self) { try await cluster.nodes[0].counter(1).touch() }
        }
    }
}
