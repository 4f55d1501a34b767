import Distributed
import FluxCluster

/// A number that lives on whichever node owns its slot.
distributed actor Counter: KeyedActor {
    typealias ActorSystem = ClusterActorSystem
    nonisolated var unownedExecutor: UnownedSerialExecutor { actorSystem.unownedExecutor(for: id) }

    static let kind = ActorKind(rawValue: 1)
    private var value = 0

    distributed func add(_ amount: Int) -> String {
        value += amount
        return "\(value) on \(actorSystem.identity.name)"
    }

    static func register(in system: ClusterActorSystem) {
        system.register(kind) { _, _, _ in Counter(actorSystem: system) }
        system.register("add", number: 1) { (counter: Counter, arguments) in
            try await counter.add(arguments.decodeNextArgument())
        }
    }
}
