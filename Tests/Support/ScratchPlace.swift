import Foundation

/// The directory in which tests keep their databases and nodes.
public enum ScratchPlace {
    /// In memory where there is room: some disks take minutes to delete a hundred databases. Tests kill processes, never the
    /// machine, so they cannot tell the difference.
    public static let path: String = {
        let free = (try? FileManager.default.attributesOfFileSystem(forPath: "/dev/shm"))?[.systemFreeSize] as? NSNumber
        return (free?.int64Value ?? 0) > 6 << 30 ? "/dev/shm" : "/tmp"
    }()
}
