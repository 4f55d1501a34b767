import NIOCore
import NIOPosix

/// The one thread on which a node runs its plugins and talks to their workers, so that they never hold up a loop of the chat.
@globalActor
package actor PluginActor {
    package static let shared = PluginActor()
    static let loop = group.next()
    private static let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    private let executor = PluginActor.loop.executor

    package nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }
}
