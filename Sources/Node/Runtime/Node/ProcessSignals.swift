import Dispatch
import FluxConfiguration
import Glibc
import NIOConcurrencyHelpers

/// The signals of a node: SIGTERM or SIGINT stops it in good order, one that comes a second later or more ends it at once,
/// SIGHUP reloads its certificates.
///
/// Ending at once is safe for what was acknowledged: nothing is, before it is committed.
package final class ProcessSignals {
    private let sources: [any DispatchSourceSignal]

    package init(stop: @escaping @Sendable () -> Void, reload: @escaping @Sendable () -> Void) {
        let stops = NIOLockedValueBox(StopSignals())
        let queue = DispatchQueue(label: "flux.signals")
        signal(SIGPIPE, SIG_IGN)
        let stopping = { @Sendable in
            switch stops.withLockedValue({ $0.take(at: .now) }) {
            case .stop: stop()
            case .nothing: break
            case .end: _exit(ExitStatus.interrupted.rawValue)
            }
        }
        sources = [(SIGTERM, stopping), (SIGINT, stopping), (SIGHUP, reload)].map { number, action in
            let source = DispatchSource.makeSignalSource(signal: number, queue: queue)
            source.setEventHandler(handler: action)
            source.resume()
            return source
        }
    }
}
