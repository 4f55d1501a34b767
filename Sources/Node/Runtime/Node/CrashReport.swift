import CCrash
import FluxConfiguration
import NIOCore

/// Tells in the log what ended the process when it crashes: one line with the signal and the place, and then it ends at once,
/// so that whoever watches over it can start it again.
package enum CrashReport {
    /// From now on, for faults of all threads.
    package static func begin(_ format: NodeConfiguration.LogSettings.Format) {
        flux_report_crashes(format == .json ? 1 : 0)
    }

    /// Tells of loops that have used up their stack, too.
    static func cover(_ group: any EventLoopGroup) {
        for loop in group.makeIterator() { loop.execute { flux_prepare_signal_stack() } }
    }
}
