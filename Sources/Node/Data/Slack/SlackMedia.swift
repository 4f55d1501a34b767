import FluxAPI
import FluxFiles
import FluxOutgoing

/// The files of Slack's export, which has only links to them. The links mostly hold a token.
final class SlackMedia: MediaSource {
    /// By address, each with its path if the export has it.
    typealias Files = [String: String?]

    /// Without content, Slack has refused it.
    private typealias Download = Result<UploadedContent?, any Error>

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
    private var downloaded: [String: Download] = [:]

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

    func prepare(files addresses: [String]) async throws {
        downloaded = [:]
        downloaded = try await download(
            Set(addresses).filter { (files[$0] ?? nil) == nil }, limit: ExportFolder.fileLimit)
    }

    func content(_ address: String, from file: String, limit: Int) async throws -> UploadedContent {
        if case let path?? = files[address] { return UploadedContent(try export.buffer(at: path, limit: limit)) }
        guard WebAddress(address) != nil else { throw ExportFolder.Unusable(reason: "Slack has hidden or deleted it") }
        var result = limit == ExportFolder.fileLimit ? downloaded[address] : nil
        if result == nil { result = try await download([address], limit: limit)[address] }
        switch result {
        case .success(let content?): return content
        // Without a valid token Slack redirects to its sign-in.
        case .success(nil):
            throw ExportFolder.Unusable(reason: "Slack does not give it; import again with --token-file")
        case .failure(OutgoingError.tooLarge), .failure(OutgoingError.privateAddress):
            throw ExportFolder.Unusable(reason: "it is too large, or its address is in a private network")
        case .failure(let error) where !(error is OutgoingError): throw error
        case .failure, nil: throw ExportFolder.Unusable(reason: "Slack cannot be reached; import again later")
        }
    }

    /// Downloads side by side. Once Slack counts as unreachable, the result is empty.
    private func download(_ addresses: Set<String>, limit: Int) async throws -> [String: Download] {
        guard failures < Self.failureLimit else { return [:] }
        let targets = addresses.compactMap { address in WebAddress(address).map { (address: address, url: $0) } }
        let results = try await boundedMap(targets, concurrency: 8) { [http, spool, token] target -> Download in
            let headers = token.flatMap {
                target.url.origin == "https://files.slack.com" ? [("Authorization", "Bearer \($0)")] : nil
            }
            let request = OutgoingRequest(
                .GET, target.url, headers: headers ?? [], chosenBy: .user, timeLimit: .seconds(900), sizeLimit: limit)
            do { return .success(try await http.fetch(request, into: spool).content) } catch { return .failure(error) }
        }
        var isReached = false
        for result in results {
            switch result {
            case .success: isReached = true
            case .failure(OutgoingError.tooLarge), .failure(OutgoingError.privateAddress): break
            case .failure: failures += 1
            }
        }
        if isReached { failures = 0 }
        return Dictionary(uniqueKeysWithValues: zip(targets.map(\.address), results))
    }
}
