/// Interprets the signals that ask a process to stop, by their arrival times.
struct StopSignals {
    /// Signals that come so soon after the first one are of the same wish: a terminal sends a Ctrl-C to everybody, and
    /// whoever started the process passes it on.
    static let echo = Duration.seconds(1)

    /// The action that a signal calls for.
    enum Meaning {
        /// Stop in good order.
        case stop
        /// Nothing more than is in flight.
        case nothing
        /// End at once.
        case end
    }

    private var first: ContinuousClock.Instant?

    /// Takes a signal.
    mutating func take(at now: ContinuousClock.Instant) -> Meaning {
        guard let first else {
            first = now
            return .stop
        }
        return now - first < Self.echo ? .nothing : .end
    }
}
