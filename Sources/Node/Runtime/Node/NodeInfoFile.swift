import FluxConfiguration
import FluxCore
import Foundation

/// A running node's description for local tools, in `node.json` of its data directory: which process it is and the addresses it has bound,
/// which port 0 leaves to the system.
///
/// The file is there from the moment the node serves until it begins to stop.
struct NodeInfoFile: Sendable {
    private static let fileName = "node.json"

    let name: String
    let url: String
    let listen: Endpoint
    let admin: Endpoint
    /// The addresses that voice clients are told.
    var voice: [Endpoint]

    func write(in directory: DataDirectory) throws(CommandFailure) {
        let info: JSON = [
            "pid": JSON(Int(ProcessInfo.processInfo.processIdentifier)), "name": .string(name), "url": .string(url),
            "listen": .string(listen.description), "admin": .string(admin.description),
            "voice": .array(voice.map { .string($0.description) }),
        ]
        let path = directory.file(Self.fileName)
        do {
            // Moved into place whole, so that who waits for the file never reads half of it.
            try Data(info.encoded()).write(to: URL(fileURLWithPath: path), options: .atomic)
        } catch {
            throw CommandFailure(.cannotCreate, "\(path): cannot be written: \(error.localizedDescription)")
        }
    }

    static func remove(from directory: DataDirectory) {
        try? FileManager.default.removeItem(atPath: directory.file(fileName))
    }
}
