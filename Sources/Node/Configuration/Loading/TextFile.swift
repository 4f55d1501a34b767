import Glibc

/// Reads small text files as people and their programs save them: UTF-8 with a byte order mark or without, and UTF-16, which
/// Windows calls Unicode.
package enum TextFile {
    /// The most that is read. A configuration has a few KiB, a secret less.
    package static let byteLimit = 1 << 20

    /// Why a file cannot be read. Tells nothing of its content.
    package struct Failure: Error, Equatable {
        package let reason: String
    }

    /// The text of a file, which may be a pipe.
    package static func read(_ path: String) throws(Failure) -> String {
        try decode(try content(of: path))
    }

    /// The text of the file that a command's option names. A failure is a usage error that names the option.
    package static func read(_ path: String, option: String) throws(CommandFailure) -> String {
        do throws(Failure) {
            return try read(path)
        } catch {
            throw CommandFailure(.usage, "\(option): \(error.reason)")
        }
    }

    private static func content(of path: String) throws(Failure) -> [UInt8] {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw systemFailure() }
        defer { close(descriptor) }
        var content: [UInt8] = []
        var piece = [UInt8](repeating: 0, count: 64 << 10)
        while true {
            let count = Glibc.read(descriptor, &piece, piece.count)
            if count < 0, errno == EINTR { continue }
            guard count >= 0 else { throw systemFailure() }
            guard count > 0 else { return content }
            content += piece[..<count]
            guard content.count <= byteLimit else { throw Failure(reason: "larger than 1 MiB") }
        }
    }

    private static func systemFailure() -> Failure {
        let reason =
            switch errno {
            case ENOENT: "no such file"
            case EACCES: "not readable by this user"
            case EISDIR: "a directory, not a file"
            default: "not readable: " + String(cString: strerror(errno))
            }
        return Failure(reason: reason)
    }

    /// The encoding follows from the first bytes, as YAML has it: a mark, or the zeros beside the first ASCII character.
    static func decode(_ bytes: [UInt8]) throws(Failure) -> String {
        let start = (bytes.first, bytes.dropFirst().first)
        switch start {
        case (0xFE, 0xFF), (0, .some): return try utf16(bytes, high: 0)
        case (0xFF, 0xFE), (.some, 0): return try utf16(bytes, high: 1)
        default: break
        }
        let content = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? bytes.dropFirst(3) : bytes[...]
        if let text = String(validating: content, as: UTF8.self) { return text }
        let lines = content.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let wrong = lines.firstIndex { String(validating: $0, as: UTF8.self) == nil } ?? 0
        throw Failure(reason: "line \(wrong + 1) is not UTF-8 text; save the file as UTF-8")
    }

    /// - Parameter high: which byte of a pair is the high one.
    private static func utf16(_ bytes: [UInt8], high: Int) throws(Failure) -> String {
        let units = stride(from: 0, to: bytes.count - 1, by: 2).map { index in
            UInt16(bytes[index + high]) << 8 | UInt16(bytes[index + 1 - high])
        }
        guard bytes.count.isMultiple(of: 2),
            let text = String(validating: units.first == 0xFEFF ? units.dropFirst() : units[...], as: UTF16.self)
        else { throw Failure(reason: "neither UTF-8 nor valid UTF-16 text; save the file as UTF-8") }
        return text
    }
}
