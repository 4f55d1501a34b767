import FluxFiles
import Foundation
import NIOCore

/// Why a directory gives no web client.
public struct WebClientError: Error, CustomStringConvertible {
    /// One sentence without its first capital.
    public let description: String
}

extension WebClient {
    /// The most bytes of a client, packed forms included: they are all kept in memory.
    static let byteLimit = 64 << 20
    /// The most files of a client, packed forms included.
    static let fileLimit = 4_000

    /// Whether a directory holds a build.
    public static func isBuild(_ directory: String) -> Bool {
        FileManager.default.fileExists(atPath: directory + page)
    }

    /// A client that says that there is none.
    public static func none(publicOrigin: String) -> WebClient { WebClient(files: [:], publicOrigin: publicOrigin) }

    /// Reads a build; later changes of the directory are not seen. Blocks. Names that begin with a dot are passed over.
    public static func read(_ directory: String, publicOrigin: String) throws(WebClientError) -> WebClient {
        guard isBuild(directory) else { throw WebClientError(description: "\(directory) holds no index.html") }
        var found: [String: ByteBuffer] = [:]
        var bytes = 0
        for name in FileManager.default.enumerator(atPath: directory)?.compactMap({ $0 as? String }) ?? [] {
            guard !name.split(separator: "/").contains(where: { $0.hasPrefix(".") }) else { continue }
            let file = try content(of: directory + "/" + name, atMost: byteLimit - bytes)
            guard let file else { continue }
            found["/" + name] = file
            bytes += file.readableBytes
            guard found.count <= fileLimit else {
                throw WebClientError(description: "\(directory) has more than \(fileLimit) files")
            }
        }
        var files: [String: WebFile] = [:]
        for path in found.keys where !isPackedForm(path, of: found) { files[path] = WebFile(path, in: found) }
        return WebClient(files: files, publicOrigin: publicOrigin)
    }

    private static func isPackedForm(_ path: String, of found: [String: ByteBuffer]) -> Bool {
        WebFile.packings.contains { path.hasSuffix($0.suffix) && found[String(path.dropLast($0.suffix.count))] != nil }
    }

    /// The bytes of a file; nil for a directory.
    static func content(of path: String, atMost limit: Int) throws(WebClientError) -> ByteBuffer? {
        var isDirectory: ObjCBool = false
        guard FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory), !isDirectory.boolValue else {
            return nil
        }
        do {
            guard let file = try PosixFile(reading: path) else { return nil }
            let size = try file.size()
            if size <= limit { return try file.read(0..<size) }
        } catch {
            throw WebClientError(description: "\(error)")
        }
        throw WebClientError(description: "the web client has more than \(byteLimit >> 20) MiB")
    }
}
