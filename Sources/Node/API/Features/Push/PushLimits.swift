import FluxCore

/// Counts the open requests, so that a slow push service or device cannot take the connections of the others.
///
/// Large audiences may use half of the limits in all and for a service. A push beyond a limit goes back to the queue.
struct PushLimits {
    struct Request {
        /// The origin of the endpoint.
        let service: String
        let login: LoginID
        /// Such a request may use only half of the shared limits.
        let isBulk: Bool
    }

    static let (total, perService, perDevice) = (2_048, 256, 4)

    private var count = 0
    private var services: [String: Int] = [:]
    private var devices: [LoginID: Int] = [:]

    func hasRoom(for request: Request) -> Bool {
        let share = request.isBulk ? 2 : 1
        return count < Self.total / share && services[request.service, default: 0] < Self.perService / share
            && devices[request.login, default: 0] < Self.perDevice
    }

    /// False at a limit. Otherwise `end` must follow.
    mutating func begin(_ request: Request) -> Bool {
        guard hasRoom(for: request) else { return false }
        add(1, for: request)
        return true
    }

    mutating func end(_ request: Request) { add(-1, for: request) }

    private mutating func add(_ change: Int, for request: Request) {
        func changed(_ old: Int?) -> Int? { old == -change ? nil : (old ?? 0) + change }
        count += change
        services[request.service] = changed(services[request.service])
        devices[request.login] = changed(devices[request.login])
    }
}
