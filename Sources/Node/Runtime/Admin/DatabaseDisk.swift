import FluxRealtime
import FluxStore
import HTTPTypes

/// The disk under Postgres, as the admin port sees it. A full one leaves the node ready, because people can still read.
struct DatabaseDisk: Sendable {
    let realtime: Realtime
    /// Nil unless Postgres is the node's own.
    let server: PrivatePostgres?

    var isFull: Bool { realtime.isDiskFull || server?.isDiskFull == true }

    /// Frees the ballast for a deletion. If Postgres is down, also for the count with which a cleaning command begins.
    func prepare(for method: HTTPRequest.Method, _ path: String, hasPostgres: Bool) async {
        let isCount = [AdminServer.root + "/files", AdminServer.root + "/messages"].contains(path)
        if method == .delete || isCount && !hasPostgres { await server?.makeRoom() }
    }
}
