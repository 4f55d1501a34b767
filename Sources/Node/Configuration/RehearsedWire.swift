import FluxCluster

/// Which build a node plays on the wire: `FLUX_WIRE` lets a debug build take the part of one that comes later, so that
/// rolling upgrades are rehearsed with real processes (docs/internals/testing.md). A release build refuses the variable.
package enum RehearsedWire {
    /// The variable.
    static let variable = "FLUX_WIRE"

    /// Returns the dialect that the environment asks for; this build's own dialect without the variable.
    package static func dialect(
        _ environment: [String: String], isRehearsalAllowed: Bool = isDebugBuild
    ) throws(CommandFailure) -> WireDialect {
        guard let part = environment[variable] else { return .own }
        guard isRehearsalAllowed else {
            throw CommandFailure(
                .configuration, "environment \(variable): only debug builds simulate upgrades; unset it")
        }
        switch part {
        case "next": return .next
        case "next-but-one": return .nextButOne
        default:
            throw CommandFailure(.configuration, "environment \(variable): expected next or next-but-one, not \(part)")
        }
    }

    private static var isDebugBuild: Bool {
        #if DEBUG
            true
        #else
            false
        #endif
    }
}
