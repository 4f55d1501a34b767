import Foundation
import Glibc

/// The data that a running server writes into `postmaster.pid` in its data directory.
struct PostmasterFile: Sendable, Equatable {
    var process: pid_t
    var port: Int
    var socketDirectory: String

    /// The file of the server that runs in a data directory. Nil when none does, or its file is not whole yet.
    static func running(in dataDirectory: String) -> PostmasterFile? {
        guard let file = text(in: dataDirectory).flatMap(PostmasterFile.init(text:)),
            ServerProcess(file.process).serves(dataDirectory)
        else { return nil }
        return file
    }

    /// Removes the lock files of a server that has died. Postgres would refuse to start if they were empty, or if another process of its
    /// user had the number in them, as happens after a power cut. It still refuses while children of the dead server use its shared memory.
    static func removeStale(from place: ServerPaths, port: Int) {
        func holder() -> pid_t? {
            // A server in single-user mode writes its number with a minus.
            text(in: place.data).flatMap { pid_t($0.prefix { $0 != "\n" }.trimmingPrefix("-")) }
        }
        let path = place.data + "/postmaster.pid"
        // A starting server creates the file before it writes its number.
        if holder() == nil, access(path, F_OK) == 0 { usleep(1_000_000) }
        if let process = holder(), ServerProcess(process).serves(place.data) { return }
        unlink(path)
        unlink("\(place.sockets)/.s.PGSQL.\(port).lock")
    }

    private static func text(in dataDirectory: String) -> String? {
        try? String(contentsOfFile: dataDirectory + "/postmaster.pid", encoding: .utf8)
    }

    /// Lines: process, data directory, start time, port, socket directory, listen address, shared memory key, status.
    init?(text: String) {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map {
            $0.trimmingCharacters(in: .whitespaces)
        }
        guard lines.count >= 5, let process = pid_t(lines[0]), process > 1, let port = Int(lines[3]) else { return nil }
        self.process = process
        self.port = port
        socketDirectory = lines[4]
    }
}
