import FluxCore
import FluxFiles

/// A file of a message, as it is to be stored.
struct NamedFile: Hashable, Sendable {
    let address: String
    let name: String
    let description: String?
    /// The export's file that names it.
    let place: String
    let channel: ChannelID
    /// As the source states it.
    var size = 0
}

/// Where the files that messages name come from: an export's folder, or the web.
///
/// `file` is the export's file that names the address, or else a word for the place.
protocol MediaSource {
    /// The file as reports show it.
    func name(of file: String) -> String
    /// The same for each address of one file. Nil if the source does not have it, and it stays a link or is lost.
    func locate(_ address: String, from file: String) -> String?
    /// Throws `ExportFolder.Unusable` if it is missing or has more than `limit` bytes.
    func content(_ address: String, from file: String, limit: Int) async throws -> UploadedContent
    /// Says that these pictures are asked for next.
    func prepare(_ addresses: [String]) async throws
    /// Says that these files of messages are asked for next.
    func prepare(files addresses: [String]) async throws
    /// What stands in the text for a file that is missing; nil for its name.
    func link(to address: String) -> String?
}

extension MediaSource {
    func has(_ address: String?, from file: String) -> Bool { address.flatMap { locate($0, from: file) } != nil }

    func name(of file: String) -> String { file }

    func prepare(_ addresses: [String]) async throws {}

    func prepare(files addresses: [String]) async throws {}

    func link(to address: String) -> String? { ExportFolder.isOnWeb(address) ? address : nil }
}

extension ExportFolder: MediaSource {
    func content(_ address: String, from file: String, limit: Int) throws -> UploadedContent {
        UploadedContent(try buffer(at: path(of: address, from: file), limit: limit))
    }
}
