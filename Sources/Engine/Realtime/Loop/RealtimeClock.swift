import FluxCore

/// The engine's two clocks: one that only goes forward, for waits and windows, and the wall's, for ids and stamps.
struct RealtimeClock: Sendable {
    private let start = ContinuousClock.now

    /// Milliseconds since the engine began; never goes back.
    var milliseconds: UInt64 { UInt64((ContinuousClock.now - start).wholeMilliseconds) }

    /// Milliseconds since 1970, UTC.
    var wallMilliseconds: Int64 { Timestamp.now().milliseconds }
}
