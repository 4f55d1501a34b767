/// Decides when a plugin fails so often in a guild that it is paused there.
struct FailureCount {
    private var consecutive = 0
    /// A success does not clear these, because each has held up the plugin's other guilds.
    private var exceededLimits: [ContinuousClock.Instant] = []

    var demandsPause: Bool { consecutive >= 10 || exceededLimits.count >= 3 }

    /// - Parameter failure: nil for a success.
    mutating func record(_ failure: HandlerFailure.Kind?, at now: ContinuousClock.Instant) {
        switch failure {
        case nil: consecutive = 0
        case .interrupted: break
        case .error: consecutive += 1
        case .limit:
            consecutive += 1
            exceededLimits = exceededLimits.filter { now - $0 < .seconds(600) } + [now]
        }
    }
}
