import FluxCore
import Foundation

extension StandingDelay.Rule {
    /// Tests and the demo set it to 1.
    static let variable = "FLUX_TEST_SLOW"

    /// When this node counts as overloaded.
    package static let node: Self = ProcessInfo.processInfo.environment[variable] == "1" ? .lenient : Self()
}
