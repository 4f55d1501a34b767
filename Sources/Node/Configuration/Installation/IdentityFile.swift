import Foundation
import Logging

/// `identity.json` in a node's data directory, and the key of a join that has no answer yet.
package struct IdentityFile: Sendable {
    private let identity: PrivateFile
    private let joiningKey: PrivateFile
    private let directory: DataDirectory
    private let logger: Logger

    package init(in directory: DataDirectory, logger: Logger) {
        identity = PrivateFile(path: directory.file("identity.json"))
        joiningKey = PrivateFile(path: directory.file("joining-key.pem"))
        self.directory = directory
        self.logger = logger
    }

    /// Reads the node's identity; nil for a node that is new.
    package func read() throws(CommandFailure) -> MemberIdentity? {
        guard let bytes = try identity.read(onExposed: { warn(identity) }) else { return nil }
        do throws(MemberIdentityError) {
            return try MemberIdentity(parsing: bytes)
        } catch {
            throw CommandFailure(
                .configuration,
                "\(identity.path): cannot be used: \(error); restore it from a backup, or move it away and join again")
        }
    }

    /// Keeps what the node is.
    package func write(_ member: MemberIdentity) throws(CommandFailure) {
        try identity.write(member.encoded())
        joiningKey.remove()
    }

    /// Keeps what the node was in a cluster that is over for it, beside what it becomes.
    /// - Returns: where.
    @discardableResult
    package func setAside(_ member: MemberIdentity) throws(CommandFailure) -> String {
        let aside = PrivateFile(path: directory.file("identity-\(member.cluster).json"))
        try aside.write(member.encoded())
        return aside.path
    }

    /// The readable identities that were set aside in a data directory.
    static func setAside(in directory: String) -> [MemberIdentity] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        return names.filter { $0.hasPrefix("identity-") && $0.hasSuffix(".json") }.compactMap {
            try? MemberIdentity(parsing: PrivateFile(path: "\(directory)/\($0)").read() ?? [])
        }
    }

    /// Takes back what was written by a node that did not become a member.
    package func remove() {
        identity.remove()
    }

    /// The key of a join: the one of an earlier attempt, so that the cluster knows it for the same node, or a new one, which
    /// is on the disk before anybody hears of it.
    package func joiningKey(otherwise makeKey: () throws -> [UInt8]) throws -> [UInt8] {
        if let key = try joiningKey.read(onExposed: { warn(joiningKey) }) { return key }
        let key = try makeKey()
        try joiningKey.write(key)
        return key
    }

    private func warn(_ file: PrivateFile) {
        logger.warning(
            "others could read a private key; its file is closed to them now", metadata: ["file": "\(file.path)"])
    }
}
