import FluxConfiguration
import Testing

struct PoolSizeTests {
    private func node(loops: Int, connections: Int? = nil) -> NodeConfiguration {
        var configuration = NodeConfiguration()
        (configuration.loops, configuration.database.connections) = (loops, connections)
        return configuration
    }

    @Test(arguments: [(1, 4, 1), (4, 4, 2), (16, 16, 2), (32, 32, 4), (256, 32, 8)])
    func aPrivateServerHasRoomForTheWholePool(loops: Int, size: Int, lanes: Int) {
        let node = node(loops: loops)
        let allowed = node.serverConnections
        #expect(node.connections(allowed: allowed, free: allowed, members: 1) == (size, lanes))
    }

    @Test func aConfiguredSizeStays() {
        for allowed in [20, 1_000] {
            #expect(node(loops: 64, connections: 7).connections(allowed: allowed, free: allowed, members: 3).pool == 7)
        }
    }

    /// Otherwise a node whose Postgres has little room would no longer start on a larger machine, or after an upgrade.
    @Test func noMachineNeedsMoreThanFifteenConnections() {
        for loops in 1...256 { #expect(node(loops: loops).connectionCount <= 15) }
        #expect(node(loops: 64).connections(allowed: 19, free: 19, members: 1) == (4, 2))
    }

    @Test func noPoolKeepsAMemberFromStarting() {
        let node = node(loops: 32)
        for members in 1...12 {
            for allowed in stride(from: members * node.connectionCount, to: 700, by: 7) {
                var free = allowed
                for _ in 0..<members {
                    let (pool, lanes) = node.connections(allowed: allowed, free: free, members: members)
                    free -= 9 + pool + lanes
                }
                #expect(free >= 0, "\(members) members, \(allowed) allowed")
            }
        }
    }
}
