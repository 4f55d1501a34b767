import FluxCommands
import FluxCore
import FluxStore

/// Admits the readers of an attachment: whoever has its signature, or a login that may read a message which shows it (protocol 5.12).
package struct FileAccess: Sendable {
    private let services: Services
    private let authenticator: AccountAuthenticator
    private let cookies: FileCookies
    private let readers: FileReaders
    private let reports: Reports

    package init(services: Services, system: AccountSystem) {
        self.services = services
        authenticator = system.authenticator
        cookies = FileCookies(system)
        readers = FileReaders(system.database)
        reports = Reports(system.database)
    }

    @RouteBuilder package var routes: [Route] {
        Route(
            .post, "/attachments/refresh-urls", "Refresh attachment URLs", access: .user,
            body: ["attachment_urls": .list(.text, 1, 50)],
            response: ["refreshed_urls": .list(["original": .text, "refreshed": .text])],
            notes: "A URL has up to 4,096 bytes. One whose file the caller may not read comes back unchanged."
        ) { try await refresh($0) }.needing(.seven)
    }

    /// Throws 404 for whoever may not read the file, so that they do not learn whether it exists.
    func check(_ file: FileID, _ request: APIRequest) async throws {
        var user: UserID?
        let parameters = Dictionary(request.query.pairs.map { ($0.name, $0.value) }) { _, last in last }
        let report = parameters["report"].flatMap { Snowflake($0) }
        let signed = FileID(file.attachmentID, in: report ?? file.channelID)
        let expiry = services.mediaBase.fileSigner?.expiry(of: signed, signedWith: parameters)
        if services.version.allows(.seven), expiry.map({ Timestamp.now() < $0 }) != true {
            guard let reader = try await reader(of: request) else { throw APIError.notFound }
            user = reader
        } else if let report, try await reports.keeps(file.attachmentID, for: report) {
            return
        }
        guard try await readable([file], by: user).contains(file) else { throw APIError.notFound }
    }

    private func reader(of request: APIRequest) async throws -> UserID? {
        let head = request.http.head
        do {
            if let credential = try await authenticator.authenticate(head, from: request.context.clientAddress) {
                return credential.userID
            }
        } catch let error as APIError where error.status == 401 {
            guard head.headerFields[.authorization] == nil else { return nil }
        }
        return try await cookies.user(in: head.headerFields)
    }

    private func readable(_ files: Set<FileID>, by user: UserID?) async throws -> Set<FileID> {
        let caller = user.map { Caller(userID: $0, isBot: false) } ?? .nobody
        let operation: ChannelOperation = services.version.allows(.seven) ? .checkFileReader : .get
        return try await readers.readable(files, by: user) {
            try await services.owners.perform(ChannelCommand(caller: caller, operation: operation, body: $1), on: $0)
                .body
        }
    }

    /// An address that the caller may not read comes back as it was. A signature does not count, or it would never expire.
    private func refresh(_ request: APIRequest) async throws -> APIResponse {
        var reader = BodyReader(try await request.json())
        let entries = reader.require("attachment_urls", reader.list("attachment_urls", count: 1...50)) ?? []
        let addresses = entries.compactMap(\.stringValue).filter { $0.utf8.count <= 4_096 }
        if addresses.count != entries.count {
            reader.refuse("attachment_urls", code: "URL_TYPE_INVALID_URL", message: "Not a well formed URL.")
        }
        try reader.finish()
        let links = addresses.map(FileLink.init)
        let readable = try await readable(Set(links.compactMap { $0?.file }), by: request.caller.userID)
        let refreshed = zip(addresses, links).map { address, link -> JSON in
            let new = link.flatMap { readable.contains($0.file) ? services.mediaBase.signed($0) : nil }
            return ["original": .string(address), "refreshed": .string(new ?? address)]
        }
        return .json(["refreshed_urls": .array(refreshed)])
    }
}
