import FluxAPI
import FluxRealtime
import FluxStore

/// Claims of imported authors, and what actors must learn after an import or a claim.
struct ImportFeature: Feature {
    let tag = "Moderation"
    let services: Services
    let store: NodeStore
    let realtime: Realtime

    var routes: [Route] { ClaimRoutes(services: services, database: store.database).routes }

    var jobs: [Job] { [Job("imports.complete", every: .seconds(1)) { try await complete() }] }

    private func complete() async throws {
        let node = store.identity.node.rawValue
        if let imported = try await FinishedImport.next(for: node, in: store.search) {
            try await realtime.announce(imported)
        }
        while let move = try await AuthorMove.next(for: node, in: store.search) { try await realtime.carryOut(move) }
    }
}
