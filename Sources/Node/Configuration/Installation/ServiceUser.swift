import Foundation

/// The user that a node runs as, seen from a command that root runs: the owner of the data directory.
package struct ServiceUser {
    private let user: uid_t
    private let group: gid_t

    /// Nil unless this process is root's and the directory is somebody else's.
    package init?(owning directory: String) {
        var status = stat()
        guard geteuid() == 0, stat(directory, &status) == 0, status.st_uid != 0 else { return nil }
        (user, group) = (status.st_uid, status.st_gid)
    }

    /// The words before a command line that run it as this user. Like the systemd unit, they allow ports below 1024.
    package var prefix: [String] {
        [
            "setpriv", "--reuid=\(user)", "--regid=\(group)", "--init-groups", "--inh-caps=+net_bind_service",
            "--ambient-caps=+net_bind_service", "--",
        ]
    }

    /// The user and group, as `chown` takes them.
    package var owner: String { "\(user):\(group)" }

    /// One of the files in a directory that root owns and nobody else may read.
    package func unreadableFileOfRoot(in directory: String) -> String? {
        let search = [
            "find", directory + "/", "-uid", "0", "!", "-perm", "/044", "!", "-name", "lost+found", "-print", "-quit",
        ]
        return (try? SystemProgram.run(search)).flatMap { $0.isEmpty ? nil : $0 }
    }

    /// Gives this user all that root has made in a directory.
    package func take(_ directory: String) throws {
        guard FileManager.default.fileExists(atPath: directory) else { return }
        try SystemProgram.run(["chown", "-R", "--from=0", owner, "--", directory + "/"])
    }

    package func take(descriptor: Int32) { fchown(descriptor, user, group) }

    func allowReading(_ file: String) throws {
        try FileManager.default.setAttributes(
            [.groupOwnerAccountID: group, .posixPermissions: 0o640], ofItemAtPath: file)
    }

    package func canRead(_ path: String) -> Bool { (try? SystemProgram.run(prefix + ["test", "-r", path])) != nil }

    package func canWrite(_ path: String) -> Bool { (try? SystemProgram.run(prefix + ["test", "-w", path])) != nil }
}
