import Foundation

/// The running program.
package enum Executable {
    /// Its path, without links. `Bundle.main` would crash if the process's user may not enter the program's folder.
    package static let path = (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? "flux"
}
