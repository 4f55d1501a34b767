import CArchive
import Foundation

/// Reads a ZIP or tar file in memory with libarchive.
struct ArchiveReader {
    struct Entry {
        enum Kind { case file, folder, other }

        let index: Int
        let path: String
        let kind: Kind
        /// In bytes, unpacked, as the archive claims.
        let size: Int
        let isEncrypted: Bool
    }

    /// No real path is longer, and a tar file can hold paths of a megabyte.
    private static let pathLimit = 1_024

    private let archive: OpaquePointer?

    /// `body` must not keep the reader.
    static func forEachEntry(
        in bytes: [UInt8], _ body: (Entry, ArchiveReader) throws(PluginProblem) -> Void
    ) throws(PluginProblem) {
        // Safe: this function does not suspend, so it stays on the thread whose locale it sets. Without UTF-8, libarchive drops names.
        let locale = newlocale(1 << LC_CTYPE, "C.UTF-8", nil)
        let former = uselocale(locale)
        defer {
            uselocale(former)
            if let locale { freelocale(locale) }
        }
        // Safe: libarchive is freed before the bytes can move, and an entry is used only until the next is read.
        try bytes.withUnsafeBufferPointer { input throws(PluginProblem) in
            let archive = archive_read_new()
            defer { archive_read_free(archive) }
            // This one needs the directory at a ZIP file's end, so it knows all sizes and refuses half a download.
            archive_read_support_format_zip_seekable(archive)
            archive_read_support_format_tar(archive)
            guard archive_read_open_memory(archive, input.baseAddress, input.count) == ARCHIVE_OK else {
                throw .damagedArchive
            }
            var header: OpaquePointer?
            for index in 0... {
                let status = archive_read_next_header(archive, &header)
                if status == ARCHIVE_EOF { return }
                guard status == ARCHIVE_OK || status == ARCHIVE_WARN, let path = archive_entry_pathname(header)
                else { throw .damagedArchive }
                guard strlen(path) <= pathLimit else { throw .archive("a path may have at most \(pathLimit) bytes") }
                let type = archive_entry_filetype(header)
                let isFile = type == S_IFREG && archive_entry_hardlink(header) == nil
                let entry = Entry(
                    index: index, path: String(cString: path),
                    kind: isFile ? .file : type == S_IFDIR ? .folder : .other,
                    size: max(0, Int(archive_entry_size(header))), isEncrypted: archive_entry_is_encrypted(header) != 0)
                try body(entry, ArchiveReader(archive: archive))
            }
        }
    }

    /// The current entry's bytes. It stops unpacking if there are more than `size`.
    func content(size: Int) throws(PluginProblem) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: size + 1)
        // Safe: the buffer has the length that is given. libarchive fills it unless the entry ends first.
        guard archive_read_data(archive, &bytes, size + 1) == size else { throw .damagedArchive }
        bytes.removeLast()
        return bytes
    }
}
