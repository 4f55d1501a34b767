import FluxConfiguration
import FluxMedia
import Glibc

/// The process's limit of open files. A shell's usual 1,024 are too few for the event loops of a large machine.
enum OpenFileLimit {
    private static let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
    /// As in the systemd unit. A container may allow a billion, which some programs close one by one when they start.
    private static let ceiling: rlim_t = 1 << 20

    /// Raises the soft limit to the hard one. Throws if the node could not even start with that, because NIO would crash.
    static func raise(for configuration: NodeConfiguration) throws(CommandFailure) {
        var limit = rlimit()
        guard getrlimit(resource, &limit) == 0 else { return }
        var raised = rlimit(rlim_cur: max(limit.rlim_cur, min(limit.rlim_max, ceiling)), rlim_max: limit.rlim_max)
        if setrlimit(resource, &raised) == 0 { limit = raised }
        let loops = configuration.loopCount
        let mediaLoops = configuration.voice.isEnabled ? min(loops, MediaServer.threadLimit) : 0
        // Three for each event loop, two for each connection to Postgres, and some for ports and logs.
        let needed =
            3 * (loops + NodeEngine.linkLoops(for: loops) + mediaLoops) + 2 * configuration.largestConnectionCount + 16
        guard limit.rlim_cur < needed else { return }
        throw CommandFailure(
            .configuration,
            "the node needs \(needed) open files before its first client, and may have \(limit.rlim_cur); raise LimitNOFILE "
                + "in the unit or ulimit -n, or lower loops or database.connections")
    }
}
