import FluxConfiguration
import FluxFiles
import Foundation
import NIOCore

/// The files of an export. Nothing outside of its folders is read, whatever path or link the export names.
struct ExportFolder {
    /// Why a file cannot be taken.
    struct Unusable: Error {
        let reason: String
        /// The reason without the file's name.
        var kind: String?
    }

    /// Bytes of one media file: the most that Discord accepts.
    static let fileLimit = 500 << 20

    /// The files that may be exports of channels, by name.
    private(set) var files: [String] = []
    private let root: String
    private let mediaRoot: String?

    /// - Parameter media: the folder that the exporter was given as `--media-dir`.
    init(_ path: String, media: String?) throws(CommandFailure) {
        for case let given? in [path, media] where !FileManager.default.isReadableFile(atPath: given) {
            throw CommandFailure(.usage, "\(given): not found, or not readable by this user")
        }
        let path = Self.resolved(path)
        mediaRoot = media.map(Self.resolved)
        let isFolder = Self.type(of: path) == S_IFDIR
        root = isFolder ? path : Self.folder(of: path)
        files = isFolder ? try list(path) : [path]
    }

    private func list(_ folder: String) throws(CommandFailure) -> [String] {
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: folder) else {
            throw CommandFailure(.usage, "\(folder): not readable by this user")
        }
        var found: [String] = []
        // A JSON file among the media is somebody's attachment, and must not pass for a channel.
        for name in names.sorted() where !name.hasPrefix("._") && !name.hasSuffix("_Files") {
            let path = folder + "/" + name
            if Self.type(of: path) == S_IFDIR {
                if path != mediaRoot { found += try list(path) }
            } else if [".json", ".html", ".csv", ".zip"].contains(where: name.lowercased().hasSuffix) {
                found.append(path)
            }
        }
        return found
    }

    /// The path as reports show it.
    func name(of file: String) -> String { String(file.dropFirst(root.count).drop { $0 == "/" }) }

    func source(of file: String) throws(Unusable) -> ExportScanner.Source {
        let file = try open(file)
        return { range in Array(buffer: try file.read(range.clamped(to: 0..<file.size()))) }
    }

    private func open(_ path: String) throws(Unusable) -> PosixFile {
        guard isInside(path), let file = try? PosixFile(reading: path) else {
            throw Unusable(reason: "not readable by this user, or a symlink that points outside the export")
        }
        return file
    }

    static func isOnWeb(_ address: String) -> Bool {
        ["https://", "http://"].contains(where: address.lowercased().hasPrefix)
    }

    /// The path of the media file that a JSON file names.
    func locate(_ address: String, from file: String) -> String? {
        guard !Self.isOnWeb(address), address.utf8.count <= 4_096 else { return nil }
        let folder = Self.folder(of: file)
        // Some versions of the exporter percent-encode paths. An absolute path is one of another machine.
        return [address, address.removingPercentEncoding ?? address].lazy.flatMap { address in
            let parts = address.split { $0 == "/" || $0 == "\\" }
            let name = parts.last ?? ""
            return [
                "\(folder)/\(parts.joined(separator: "/"))", "\(folder)/\(parts.suffix(2).joined(separator: "/"))",
                "\(file)_Files/\(name)",
            ] + (mediaRoot.map { ["\($0)/\(name)"] } ?? [])
        }.first(where: isInside)
    }

    func media(_ address: String, from file: String, limit: Int = Self.fileLimit) throws(Unusable) -> [UInt8] {
        try bytes(at: path(of: address, from: file), limit: limit)
    }

    func path(of address: String, from file: String) throws(Unusable) -> String {
        if let path = locate(address, from: file) { return path }
        if Self.isOnWeb(address) { throw Unusable(reason: "only its URL is in the export; export with --media") }
        let kind = "not in the export; see --media-dir"
        throw Unusable(reason: "\(address) is \(kind)", kind: kind)
    }

    func bytes(at path: String, limit: Int) throws(Unusable) -> [UInt8] {
        Array(buffer: try buffer(at: path, limit: limit))
    }

    func buffer(at path: String, limit: Int) throws(Unusable) -> ByteBuffer {
        let file = try open(path)
        guard let size = try? file.size(), size <= limit, let bytes = try? file.read(0..<size) else {
            throw Unusable(reason: "\(name(of: path)) is larger than \(limit >> 20) MiB, or cannot be read")
        }
        return bytes
    }

    private func isInside(_ path: String) -> Bool {
        let path = Self.resolved(path)
        return Self.type(of: path) == S_IFREG
            && [root, mediaRoot ?? root].contains { path.utf8.starts(with: ($0 == "/" ? $0 : $0 + "/").utf8) }
    }

    /// - Parameter file: an absolute path.
    static func folder(of file: String) -> String {
        let folder = file.utf8[..<(file.utf8.lastIndex(of: UInt8(ascii: "/")) ?? file.utf8.startIndex)]
        return folder.isEmpty ? "/" : String(decoding: folder, as: UTF8.self)
    }

    /// The path without links and dots; empty where it leads nowhere.
    private static func resolved(_ path: String) -> String {
        // Safe: `realpath` returns a terminated string of its own allocation, which is copied before it is freed.
        guard let real = realpath(path, nil) else { return "" }
        defer { free(real) }
        return String(cString: real)
    }

    private static func type(of path: String) -> mode_t? {
        var status = stat()
        return lstat(path, &status) == 0 ? status.st_mode & S_IFMT : nil
    }
}
