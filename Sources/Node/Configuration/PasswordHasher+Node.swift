import FluxSecurity
import Foundation

extension PasswordHasher.Parameters {
    /// Tests set it to 1, because they register thousands of people. Only a debug build obeys it.
    static let variable = "FLUX_TEST_CHEAP_HASHES"

    /// What this node's password hashes cost.
    package static var node: Self {
        #if DEBUG
            if ProcessInfo.processInfo.environment[variable] == "1" { return Self(memoryKibibytes: 64, passes: 1) }
        #endif
        return Self()
    }
}
