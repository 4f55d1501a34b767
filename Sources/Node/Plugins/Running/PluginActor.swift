import FluxCluster
import NIOCore
import NIOPosix

/// The one thread on which a node runs its plugins and talks to their workers, so that they never hold up a loop of the chat.
@globalActor
package actor PluginActor {
    package static let shared = PluginActor()
    /// A task that prefers it reaches Postgres without waking a thread of Swift's pool on the way there and back.
    static let executor = LoopMesh(group: MultiThreadedEventLoopGroup(numberOfThreads: 1)).executors[0]

    package nonisolated var unownedExecutor: UnownedSerialExecutor { Self.executor.asUnownedSerialExecutor() }
}
