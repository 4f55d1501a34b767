import CArchive
import FluxConfiguration
import FluxFiles
import Foundation

/// Unpacks a ZIP file. libarchive only reads: the files are made here, never a link, and none outside the folder.
enum ZipArchive {
    static let entryLimit = 2_000_000
    /// JSON packs to about a thirtieth.
    static let ratioLimit = 200
    /// What any archive may unpack to, however small it is.
    private static let allowance = 256 << 20
    /// What a folder takes on disk.
    private static let folderSize = 4_096

    static func isArchive(_ path: String) -> Bool {
        guard let start = try? FileHandle(forReadingAtPath: path)?.read(upToCount: 4) else { return false }
        return start.elementsEqual([0x50, 0x4B, 3, 4]) || start.elementsEqual([0x50, 0x4B, 5, 6])
    }

    /// The path below the folder; nil for one that leads out of it or cannot be made.
    static func safePath(_ name: String) -> String? {
        let parts = name.unicodeScalars.split { $0 == "/" || $0 == "\\" }.map(String.init).filter { $0 != "." }
        guard (1...32).contains(parts.count), name.utf8.count <= 2_048,
            parts.allSatisfy({ $0 != ".." && $0.utf8.count <= 255 && !$0.utf8.contains(0) })
        else { return nil }
        return parts.joined(separator: "/")
    }

    /// A broken entry is named, and the others are unpacked.
    static func unpack(_ path: String, into folder: ScratchFolder, report: MoveReport) throws {
        let size = (try? FileManager.default.attributesOfItem(atPath: path))?[.size] as? UInt ?? 0
        let (most, room) = (allowance + Int(size) * ratioLimit, DiskReserve().room(in: folder.path) ?? .max)
        // Safe: this function does not suspend, so it stays on the thread whose locale it sets. Without UTF-8, libarchive drops names.
        let locale = newlocale(1 << LC_CTYPE, "C.UTF-8", nil)
        let former = uselocale(locale)
        // Safe: the reader, its entries and their names are used only below, and an entry only until the next is read.
        let reader = archive_read_new()
        defer {
            archive_read_free(reader)
            uselocale(former)
            if let locale { freelocale(locale) }
        }
        func reason() -> String {
            archive_error_string(reader).map { String(cString: $0).normalized } ?? "it is damaged"
        }
        archive_read_support_format_zip(reader)
        guard archive_read_open_filename(reader, path, 1 << 16) == ARCHIVE_OK else {
            throw CommandFailure(.failure, "\(path): cannot be unpacked: \(reason()); download it again")
        }
        var (entry, buffer, total) = (OpaquePointer?.none, [UInt8](repeating: 0, count: 1 << 18), 0)
        func reserve(_ bytes: Int) throws {
            total += bytes
            guard total <= most else {
                throw CommandFailure(
                    .failure, "\(path): unpacks to over \(ratioLimit) times its size; unpack it yourself")
            }
            guard total <= room else {
                throw CommandFailure(.cannotCreate, "\(path): no room to unpack it; set TMPDIR to a larger disk")
            }
        }
        var lastFolders: [[UInt8]] = []
        for count in 1... {
            let status = archive_read_next_header(reader, &entry)
            if status == ARCHIVE_EOF { return }
            guard status >= ARCHIVE_WARN else {
                return report.problem(path, "the rest is skipped: \(reason()); download it again")
            }
            guard count <= entryLimit else {
                throw CommandFailure(.failure, "\(path): over \(entryLimit) files; unpack it yourself")
            }
            let name = archive_entry_pathname(entry).map { String(cString: $0) } ?? ""
            guard archive_entry_filetype(entry) != S_IFDIR, !name.hasSuffix("\\"), !name.hasPrefix("__MACOSX/") else {
                continue
            }
            guard archive_entry_is_encrypted(entry) == 0 else {
                throw CommandFailure(.failure, "\(path): it has a password; unpack it yourself")
            }
            guard archive_entry_filetype(entry) == S_IFREG, let safe = safePath(name),
                let file = try? folder.create(safe)
            else {
                report.problem(name, "file skipped: a link, or a name that cannot be used")
                continue
            }
            if name.unicodeScalars.contains("\u{FFFD}") {
                report.problem(name, "name not in UTF-8, so the file may be missed; unpack the archive yourself")
            }
            // Empty files in deep folders would fill the disk too. Only the folders of the entry before count as known.
            let folders: [[UInt8]] = safe.utf8.split(separator: UInt8(ascii: "/")).dropLast().map { Array($0) }
            let known = zip(folders, lastFolders).prefix(while: { $0.0 == $0.1 }).count
            try reserve((folders.count - known) * folderSize)
            lastFolders = folders
            report.progress("unpacking: \(count) files")
            // Safe: the buffer has the length that is given.
            while case let read = archive_read_data(reader, &buffer, buffer.count), read != 0 {
                guard read > 0 else {
                    report.problem(name, "file damaged: \(reason())", kind: "file damaged in the archive")
                    break
                }
                try reserve(read)
                try file.write(contentsOf: buffer[..<read])
            }
        }
    }
}
