import Testing

@testable import FluxRuntime

@Suite("Signals that stop a node")
struct StopSignalsTests {
    @Test("Those that come together are one wish; a later one ends the process at once")
    func meaning() {
        var signals = StopSignals()
        let first = ContinuousClock.now
        #expect(signals.take(at: first) == .stop)
        #expect(signals.take(at: first) == .nothing)
        #expect(signals.take(at: first + .milliseconds(3)) == .nothing)
        #expect(signals.take(at: first + StopSignals.echo) == .end)
    }
}
