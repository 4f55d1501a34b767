import FluxOutgoing

/// Which servers' people may sign in here: the keys below `auth.homes`.
public struct HomePolicy: Sendable, Equatable {
    package var isEnabled = false
    /// Domains in lower case, with their subdomains. Empty allows all.
    package var allowed: [String] = []
    package var blocked: [String] = []

    public init() {}

    func admits(_ origin: String) -> Bool {
        guard isEnabled, let host = WebAddress(origin)?.host else { return false }
        return (allowed.isEmpty || allowed.contains { host.isWithin(domain: $0) })
            && !blocked.contains { host.isWithin(domain: $0) }
    }
}
