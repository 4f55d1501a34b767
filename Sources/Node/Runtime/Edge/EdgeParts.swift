import FluxAPI
import FluxConfiguration
import Logging
import NIOCore

/// The parts of a node that features are built from. Each feature adds its routes in an extension.
struct EdgeParts {
    /// Background work. It starts before the client port opens and is cancelled when the port has closed.
    typealias Chore = @Sendable () async -> Void

    let configuration: NodeConfiguration
    let engine: NodeEngine
    let store: NodeStore
    let directory: DataDirectory
    let accounts: AccountSystem
    let services: Services
    let storage: ClusterStorage
    let routes: RouteTable
    let group: any EventLoopGroup
    let logger: Logger

    /// Adds every feature's routes and returns their background work.
    func addFeatures() throws(CommandFailure) -> [Chore] {
        ProxyRoute.register(in: routes, cluster: store.identity.cluster)
        var chores: [Chore] = []
        chores += try addWebhooks()
        chores += try addInteractions()
        chores += try addModeration()
        chores += try addSignIn()
        chores += try addSearch()
        chores += try addAdministration()
        return chores
    }
}
