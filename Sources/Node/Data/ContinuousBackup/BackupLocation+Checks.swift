import FluxConfiguration
import FluxFiles
import Foundation

extension BackupLocation {
    package func sharesDisk(with other: String) -> Bool {
        guard let path else { return false }
        var (first, second) = (stat(), stat())
        return stat(path, &first) == 0 && stat(other, &second) == 0 && first.st_dev == second.st_dev
    }

    /// Throws if it overlaps the storage of the uploads, where the backup would copy its own copies.
    package func requireApart(from installation: Installation) throws {
        let storage = installation.configuration.storage
        switch self {
        case .directory(let path):
            guard storage.kind != .s3 else { return }
            let paths = [path, installation.storagePlace].map {
                URL(fileURLWithPath: $0).resolvingSymlinksInPath().path + "/"
            }
            guard paths[0].hasPrefix(paths[1]) || paths[1].hasPrefix(paths[0]) else { return }
        case .bucket(let endpoint, let name, _):
            let hosts = [endpoint, storage.s3.endpoint ?? ""].map { URL(string: $0.lowercased())?.host }
            guard storage.kind == .s3, storage.s3.bucket == name, hosts[0] == hosts[1] else { return }
        }
        throw CommandFailure(.configuration, "\(self) overlaps the storage of the uploads; choose a place outside it")
    }

    /// Whether a directory has that many bytes beside the reserve. On the server's own disk, that reserve comes on top of the one
    /// at which uploads stop.
    func hasRoom(for bytes: Int, beside installation: Installation) -> Bool {
        guard let path, let room = DiskReserve().room(in: path) else { return true }
        guard sharesDisk(with: installation.dataDirectory) || sharesDisk(with: installation.storagePlace),
            let free = DiskReserve(bytes: 0).room(in: path)
        else { return room >= bytes }
        return room - (installation.configuration.storage.keepFreeBytes ?? free - room) >= bytes
    }

    var tooFull: CommandFailure {
        CommandFailure(.cannotCreate, "\(self): the disk is too full for the backup; make room, or lower backup.keep")
    }
}
