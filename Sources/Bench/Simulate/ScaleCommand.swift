import ArgumentParser
import FluxSimulation
import Foundation

/// `flux-bench scale`: a node's death in a cluster of any size, on virtual time.
struct ScaleCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Simulate a node's death in a large cluster, and name the part that limits its recovery.")

    @Option(help: "Sessions in the cluster.") var sessions = ScaleModel().sessions
    @Option(help: "Nodes, before one dies.") var nodes = ScaleModel().nodes
    @Option(help: "Event loops of a node, each with its own core.") var loops = ScaleModel().loops
    @Option(help: "Cores of Postgres.") var databaseCores = ScaleModel().databaseCores
    @Option(help: "The key database.connections.") var connections = ScaleModel().connections
    @Option(help: "The share of every core that messages take.") var load = ScaleModel().load
    @Option(help: "Milliseconds of the nodes' CPU for one returning session.") var nodeCost = ScaleModel().nodeCost
    @Option(help: "The same in Postgres.") var databaseCost = ScaleModel().databaseCost
    @Option(help: "The seed of all random choices.") var seed: UInt64 = 1
    @Flag(help: "Print the result as JSON.") var json = false

    private var model: ScaleModel {
        var model = ScaleModel()
        (model.sessions, model.nodes, model.loops, model.load) = (sessions, nodes, loops, load)
        (model.databaseCores, model.connections) = (databaseCores, connections)
        (model.nodeCost, model.databaseCost) = (nodeCost, databaseCost)
        return model
    }

    func validate() throws {
        guard (2...64).contains(nodes), (1...1_000_000).contains(sessions / nodes) else {
            throw ValidationError("there must be 2 to 64 nodes, with 1 to 1,000,000 sessions for each")
        }
        guard [loops, databaseCores, connections].allSatisfy((1...256).contains) else {
            throw ValidationError("--loops, --database-cores and --connections must be 1 to 256")
        }
        guard [nodeCost, databaseCost].allSatisfy((0.01...10).contains) else {
            throw ValidationError("a cost must be 0.01 to 10 ms")
        }
        guard (0...0.9).contains(model.survivorLoad) else {
            throw ValidationError("--load must be at least 0, and leave the surviving nodes a tenth of their cores")
        }
    }

    func run() throws {
        guard let run = ScaleRun(model, seed: seed) else {
            print("The nodes did not agree on their slots.")
            throw ExitCode.failure
        }
        if json {
            let encoder = JSONEncoder()
            (encoder.keyEncodingStrategy, encoder.outputFormatting) = (.convertToSnakeCase, .sortedKeys)
            return print(String(decoding: try encoder.encode(run), as: UTF8.self))
        }
        print(String(format: "A node sends %.0f membership messages a second.", run.gossipRate))
        print(String(format: "The dead node's slots have new owners after %.1f s.", run.takeoverSeconds))
        print(String(format: "Its \(run.returningSessions) sessions are back after %.1f s.", run.returnSeconds))
        print("\(run.refusals) openings were refused and repeated. The limit: \(run.limit).")
    }
}
