import FluxConfiguration
import FluxCore
import FluxOutgoing
import FluxRuntime
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix

/// Calls a node's admin port, for the commands that ask a running node. Plain HTTP/1.1, one connection a call.
struct AdminClient: Sendable {
    /// The origin, `http://127.0.0.1:9400`.
    let url: URL
    private var token: AdminToken?

    /// A client of that origin; `host:port` is enough.
    /// - Parameter installation: this machine's node. Its token is sent only to its own port while it runs, because anybody could listen elsewhere.
    init(_ text: String, near installation: Installation? = nil) throws(CommandFailure) {
        let text = Endpoint(text).map { "http://\($0)" } ?? text
        guard let url = URL(string: text), url.scheme == "http", url.host != nil else {
            throw CommandFailure(.usage, "--admin \(text): expected http://host:port")
        }
        self.url = url
        if let given = ProcessInfo.processInfo.environment[AdminToken.variable], !given.isEmpty {
            token = try AdminToken(given, from: AdminToken.variable)
        } else if let installation, let own = installation.card?.admin, text == "http://\(own)" {
            token = try? AdminToken.read(in: installation.dataDirectory)
        }
    }

    /// The longest answer that `call` takes, bytes.
    private static let answerLimit = 4 << 20
    /// How long a node may be silent before a call has failed: longer than it waits for Postgres itself, so that it can say
    /// what is the matter.
    static let timeout = Duration.seconds(15)
    /// How long it may be silent when it is asked whether it lives.
    private static let pulseTimeout = Duration.seconds(5)
    /// How long connecting may take.
    private static let connectTime = TimeAmount.seconds(5)
    private static let client = CurlClient(group: .singletonMultiThreadedEventLoopGroup)

    /// The node took the connection and did not answer, or not to the end.
    private enum Unanswered: Error {
        /// Nothing came for too long.
        case silent
        case closed
    }

    /// Sends a request and returns the JSON that the node answers.
    /// - Parameters:
    ///   - limit: how long the node may be silent.
    ///   - hint: what is said beside the failure when the node may have done what was asked and has not answered.
    func call(
        _ method: HTTPMethod, _ path: String, body: JSON = [:], within limit: Duration = Self.timeout,
        ifUnanswered hint: String = ""
    ) async throws -> JSON {
        var answer = ByteBuffer()
        try await send(method, path, body: body.encoded(), within: limit, ifUnanswered: hint) { piece in
            guard answer.readableBytes + piece.readableBytes <= Self.answerLimit else {
                throw CommandFailure(.failure, "the node's response is too long")
            }
            answer.writeImmutableBuffer(piece)
        }
        guard let value = try? JSON.parse(Array(answer.readableBytesView)) else {
            throw CommandFailure(.failure, "the node's response is not JSON: is \(url) an admin port of Flux?")
        }
        return value
    }

    /// Whether a node is there. One that takes the connection and says nothing is.
    func isAnswered() async -> Bool {
        do {
            try await exchange(.GET, "/livez", body: [], within: Self.pulseTimeout) { _ in }
            return true
        } catch {
            return error as? Unanswered == .silent
        }
    }

    /// Whether the node knows that Postgres's disk is full.
    func isDiskFull() async -> Bool {
        (try? await call(.GET, "/diskz", within: .seconds(2)))?["full"]?.boolValue == true
    }

    /// Posts a body and hands over the answer piece by piece. An answer other than 200 becomes a failure with its text.
    /// - Parameter limit: how long the node may be silent, before the answer and in it.
    func post(
        _ path: String, body: [UInt8], within limit: Duration = Self.timeout, onPiece: (ByteBuffer) throws -> Void
    ) async throws {
        try await send(.POST, path, body: body, within: limit, onPiece: onPiece)
    }

    private func send(
        _ method: HTTPMethod, _ path: String, body: [UInt8], within limit: Duration, ifUnanswered hint: String = "",
        onPiece: (ByteBuffer) throws -> Void
    ) async throws {
        do {
            try await exchange(method, path, body: body, within: limit, onPiece: onPiece)
        } catch let failure as Unanswered {
            let reason =
                switch failure {
                case .silent:
                    "\(url) accepts connections but did not respond within \(TimeText.text(limit)): is it an "
                        + "admin port of Flux, and is the node's process suspended?"
                case .closed: "the node closed the connection before its response was complete"
                }
            throw CommandFailure(.noNode, hint.isEmpty ? reason : "\(reason) \(hint)")
        }
    }

    private func exchange(
        _ method: HTTPMethod, _ path: String, body: [UInt8], within limit: Duration,
        onPiece: (ByteBuffer) throws -> Void
    ) async throws {
        let host = url.host ?? "127.0.0.1"
        let authority = "\(host.contains(":") ? "[\(host)]" : host):\(url.port ?? 80)"
        guard let address = WebAddress("http://" + authority + path) else {
            throw CommandFailure(.usage, "\(url)\(path) is no valid address")
        }
        var headers: HTTPHeaders = ["Content-Type": "application/json", AdminServer.guardHeader: "1"]
        if let token { headers.add(name: "Authorization", value: "Bearer \(token.text)") }
        let transfer = Self.client.start(
            HTTPTransfer.Request(
                method, address, headers: headers, body: .bytes(body), connection: .own, connectTime: Self.connectTime))
        defer { transfer.cancel() }
        do {
            // A process that was stopped keeps its connections open.
            let status = try await transfer.head(until: .now() + TimeAmount(limit)).status
            var refusal = ""
            while let piece = try await transfer.next(until: .now() + TimeAmount(limit)) {
                if status == 200 { try onPiece(piece) } else { refusal += String(buffer: piece) }
            }
            guard status == 200 else { throw Self.failure(HTTPResponseStatus(statusCode: status), refusal) }
        } catch let failure as TransferFailure {
            guard failure.wasConnected else {
                throw CommandFailure(.noNode, "no node answers at \(url): is it running, and is this its admin_listen?")
            }
            throw failure.isTimeout ? Unanswered.silent : .closed
        }
    }

    /// Builds a failure with the message of the node's refusal, or a generic one.
    private static func failure(_ status: HTTPResponseStatus, _ body: String) -> CommandFailure {
        if let refusal = try? JSON.parse(Array(body.utf8)), let message = refusal["error"]?.stringValue,
            let code = refusal["code"]?.stringValue, let exit = ExitStatus.allCases.first(where: { $0.code == code })
        {
            return CommandFailure(exit, message)
        }
        let exit: ExitStatus = status == .serviceUnavailable ? .unavailable : .failure
        if let refusal = try? JSON.parse(Array(body.utf8)), let message = refusal["message"]?.stringValue {
            let fields = (refusal["errors"]?.objectValue?.members ?? []).compactMap { field in
                field.value["_errors"]?.arrayValue?.first?["message"]?.stringValue.map { "\(field.key): \($0)" }
            }
            return fields.isEmpty
                ? CommandFailure(exit, message) : CommandFailure(.usage, fields.joined(separator: " "))
        }
        return CommandFailure(exit, "the node returned status \(status.code): \(body)")
    }
}
