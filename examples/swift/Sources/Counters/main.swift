// Three nodes share a counter over TCP. Its owner fails, the others notice, and the counter starts again on one of them.
import FluxCluster
import FluxCore
import FluxSecurity

let cluster = ClusterID.random()
var nodes = (1...3).compactMap(NodeID.init(rawValue:)).map { Node($0, of: cluster) }
var members: [ClusterMember] = []
for node in nodes { members.append(try await node.listen()) }
for node in nodes { await node.join(members) }

let now = Timestamp.now().milliseconds
var minter = SnowflakeMinter(node: 1, highWaterMilliseconds: now + 60_000)
guard let id = minter.mint(atMilliseconds: now) else { fatalError("a minute of ids was reserved") }
let address = ActorAddress(kind: Counter.kind, key: id)

// This loop is the one authority on epochs. Across machines that takes a store with transactions; Flux uses Postgres.
for epoch: Epoch in 1...2 {
    for node in nodes {
        while await node.living.count != nodes.count { try await Task.sleep(for: .milliseconds(50)) }
        await node.place(on: node.living, epoch: epoch)
    }
    for node in nodes { print(try await Counter.resolve(id: address, using: node.system).add(1)) }
    if let owner = nodes.firstIndex(where: { $0.system.owns(address.slot) }) { await nodes.remove(at: owner).fail() }
}
