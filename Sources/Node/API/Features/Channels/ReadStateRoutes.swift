import FluxCommands
import FluxCore

/// Routes for a person's read states (protocol 5.3, 9.2) and for others' read receipts in a conversation (10.3).
struct ReadStateRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        routes.add(.post, "/channels/{channel}/messages/{message}/ack", access: .person, limit: .acknowledge) {
            request in
            try await services.perform(
                .acknowledge(request.id("channel"), request.id("message")), request, body: request.json())
        }
        routes.add(.post, "/read-states/ack-bulk", access: .person, limit: .acknowledge) { request in
            try await services.perform(.acknowledgeMany, request, body: request.json())
        }
        routes.add(.get, "/channels/{channel}/receipts", access: .person) { request in
            try await services.perform(.receipts(request.id("channel")), request)
        }
    }
}
