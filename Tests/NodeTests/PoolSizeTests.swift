import FluxConfiguration
import Testing

struct PoolSizeTests {
    private func node(loops: Int, connections: Int? = nil) -> NodeConfiguration {
        var configuration = NodeConfiguration()
        (configuration.loops, configuration.database.connections) = (loops, connections)
        return configuration
    }

    @Test(arguments: [(1, 4), (4, 4), (16, 16), (256, 32)])
    func aPrivateServerHasRoomForTheWholePool(loops: Int, size: Int) {
        let node = node(loops: loops)
        #expect(node.poolSize(allowed: node.serverConnections, free: node.serverConnections, members: 1) == size)
    }

    @Test func aConfiguredSizeStays() {
        for allowed in [20, 1_000] {
            #expect(node(loops: 64, connections: 7).poolSize(allowed: allowed, free: allowed, members: 3) == 7)
        }
    }

    @Test func noPoolKeepsAMemberFromStarting() {
        let node = node(loops: 32)
        for members in 1...12 {
            for allowed in stride(from: members * node.connectionCount, to: 700, by: 7) {
                var free = allowed
                for _ in 0..<members {
                    free -= node.connectionCount - 4 + node.poolSize(allowed: allowed, free: free, members: members)
                }
                #expect(free >= 0, "\(members) members, \(allowed) allowed")
            }
        }
    }
}
