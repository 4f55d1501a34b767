import FluxFiles
import FluxOutgoing
import NIOCore

/// The files of Slack's export, which has only links to them. The links mostly hold a token.
final class SlackMedia: MediaSource {
    /// By address, each with its path if the export has it.
    typealias Files = [String: String?]

    /// After so many failed connections in a row, nothing more is tried.
    private static let failureLimit = 5

    private let files: Files
    private let export: ExportFolder
    private let converted: ExportFolder
    private let http: OutgoingHTTP
    private let token: String?
    private let scratch: ScratchFolder
    private let spool: UploadSpool
    private var failures = 0

    /// - Parameter token: is sent to Slack's host for files only.
    init(_ files: Files, export: ExportFolder, converted: ExportFolder, http: OutgoingHTTP, token: String?) throws {
        (self.files, self.export, self.converted, self.http, self.token) = (files, export, converted, http, token)
        scratch = try ScratchFolder()
        spool = try .forImports(in: scratch.path)
    }

    func name(of file: String) -> String { converted.name(of: file) }

    func locate(_ address: String, from file: String) -> String? { files[address] == nil ? nil : address }

    /// The token in its query would open every file of the workspace.
    func link(to address: String) -> String? {
        ExportFolder.isOnWeb(address) ? String(address.prefix { $0 != "?" }) : nil
    }

    func content(_ address: String, from file: String, limit: Int) async throws -> UploadedContent {
        if case let path?? = files[address] {
            return UploadedContent(ByteBuffer(bytes: try export.bytes(at: path, limit: limit)))
        }
        guard let target = WebAddress(address) else {
            throw ExportFolder.Unusable(reason: "Slack has hidden or deleted it")
        }
        let unreachable = ExportFolder.Unusable(reason: "Slack cannot be reached; import again later")
        guard failures < Self.failureLimit else { throw unreachable }
        let headers = token.flatMap {
            target.origin == "https://files.slack.com" ? [("Authorization", "Bearer \($0)")] : nil
        }
        let request = OutgoingRequest(
            .GET, target, headers: headers ?? [], chosenBy: .user, timeLimit: .seconds(900), sizeLimit: limit)
        do {
            let content = try await http.fetch(request, into: spool).content
            failures = 0
            // Without a valid token Slack redirects to its sign-in.
            guard let content else {
                throw ExportFolder.Unusable(reason: "Slack does not give it; import again with --token-file")
            }
            return content
        } catch OutgoingError.tooLarge, OutgoingError.privateAddress {
            throw ExportFolder.Unusable(reason: "it is too large, or its address is in a private network")
        } catch is OutgoingError {
            failures += 1
            throw unreachable
        }
    }
}
