import FluxCore
import Foundation

/// Reads small text files as people and their programs save them: in UTF-8, or in the UTF-16 that Windows calls Unicode.
package enum TextFile {
    /// The most that is read. A configuration has a few KiB, a secret less.
    package static let byteLimit = 1 << 20

    /// Why a file cannot be read. Tells nothing of its content.
    package struct Failure: Error, Equatable {
        package let reason: String
    }

    /// The text of a file, which may be a pipe.
    package static func read(_ path: String) throws(Failure) -> String {
        let bytes = try content(of: path)
        var (status, encoding) = (stat(), String.Encoding.utf8)
        // The call that knows UTF-16 takes a path, and cannot read what has no size: a pipe, or a file in /proc.
        let text =
            stat(path, &status) == 0 && status.st_size > 0
            ? try? String(contentsOfFile: path, usedEncoding: &encoding) : String(bytes: bytes, encoding: .utf8)
        guard let text, !text.utf8.contains(0) else {
            throw Failure(reason: "line \(bytes.firstNonTextLine ?? 1) is not UTF-8 text; save the file as UTF-8")
        }
        return text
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
}
