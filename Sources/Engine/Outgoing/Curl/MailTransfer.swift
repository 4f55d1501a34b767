import CCurl
import FluxSecurity
import Foundation
import NIOConcurrencyHelpers
import NIOCore

/// How the connection to a mail server is protected. There is no falling back to plain text.
public enum MailSecurity: String, Sendable, CaseIterable {
    case starttls, tls, plain
}

/// One SMTP connection, of at most 20 seconds.
///
/// It has a thread of its own, because libcurl blocks while it waits for the answer to a letter, even in a multi handle.
package struct MailTransfer: Sendable {
    package enum Failure: Error {
        /// The server's reply, with the text of its lines.
        case refused(code: Int, text: String)
        /// Without the reply's text, because a server may quote the password.
        case loginRefused(code: Int)
        /// The server has closed the connection, or has not answered in time.
        case interrupted
        case connection(String, isTemporary: Bool)
    }

    private static let seconds = 20
    /// Beyond so many threads, a mail fails for now.
    private static let limit = 256
    private static let running = NIOLockedValueBox(0)

    private let url: String
    private let security: MailSecurity
    private let sender: String
    private let account: (name: String, password: String)?

    /// - Parameter sender: an address in ASCII, without spaces, brackets or percent signs. Its domain greets the server.
    package init(
        host: String, port: Int, security: MailSecurity, sender: String, account: (name: String, password: String)?
    ) {
        let domain = sender.drop { $0 != "@" }.dropFirst()
        url = "\(security == .tls ? "smtps" : "smtp")://\(host.contains(":") ? "[\(host)]" : host):\(port)/\(domain)"
        (self.security, self.sender, self.account) = (security, sender, account)
    }

    /// Returns when the server has taken the letter. Without one, it only signs in and names the sender.
    /// Cancelling the task ends it within a second.
    package func run(sending letter: (recipient: String, message: String)?) async throws(Failure) {
        let count = Self.running.withLockedValue { exchange(&$0, with: $0 + 1) }
        defer { Self.running.withLockedValue { $0 -= 1 } }
        guard count < Self.limit else { throw .connection("too many mails are being sent", isTemporary: true) }
        let deadline = NIOLockedValueBox(NIODeadline.now() + .seconds(Int64(Self.seconds)))
        let failure = await withTaskCancellationHandler {
            await withCheckedContinuation { waiter in
                Thread.detachNewThread { waiter.resume(returning: perform(letter, until: deadline)) }
            }
        } onCancel: {
            deadline.withLockedValue { $0 = .distantPast }
        }
        if let failure { throw failure }
    }

    /// Blocks.
    private func perform(
        _ letter: (recipient: String, message: String)?, until deadline: NIOLockedValueBox<NIODeadline>
    ) -> Failure? {
        guard let handle = CurlHandle(url: url, protocols: "smtp,smtps") else {
            return .connection(TransferFailure.noResources.reason, isTemporary: true)
        }
        handle.set(CURLOPT_CONNECTTIMEOUT, Self.seconds / 2)
        handle.set(CURLOPT_SERVER_RESPONSE_TIMEOUT, Self.seconds)
        handle.set(CURLOPT_FORBID_REUSE, 1)
        handle.set(CURLOPT_NOPROGRESS, 0)
        handle.mayContinue = { deadline.withLockedValue { .now() < $0 } }
        if security != .plain {
            handle.set(CURLOPT_USE_SSL, FLUX_CURL_TLS_REQUIRED)
            do { handle.trust = [try TLSContext.system.get()] } catch {
                return .connection("\(error)", isTemporary: false)
            }
        }
        if let (name, password) = account {
            handle.set(CURLOPT_USERNAME, name)
            handle.set(CURLOPT_PASSWORD, password)
            // libcurl prefers digests, which servers offer although they fail with hashed passwords.
            handle.set(CURLOPT_LOGIN_OPTIONS, "AUTH=PLAIN;AUTH=LOGIN")
            handle.set(CURLOPT_SASL_IR, 1)
        }
        if let letter {
            var unsent = ByteBuffer(string: letter.message)
            handle.onUpload = { unsent.read(into: $0) }
            handle.set(CURLOPT_UPLOAD, 1)
            handle.set(CURLOPT_INFILESIZE_LARGE, size: unsent.readableBytes)
            handle.set(CURLOPT_MAIL_FROM, "<\(sender)>")
            handle.set(CURLOPT_MAIL_RCPT, list: ["<\(letter.recipient)>"])
        } else {
            handle.set(CURLOPT_CUSTOMREQUEST, "MAIL FROM:<\(sender)>")
        }
        // libcurl's errors have only the code of a refusal.
        var (lines, refusal) = ([Substring](), (code: Int, text: String)?.none)
        var lacksLogin = account != nil
        handle.onLine = { line in
            if line.hasPrefix("235") { lacksLogin = false }
            lines.append(line.dropFirst(4))
            if line.dropFirst(3).first == "-" { return true }
            if let code = Int(line.prefix(3)), code >= 400 { refusal = (code, lines.joined(separator: " ")) }
            lines = []
            return true
        }
        // libcurl would go on without the account if the server offers no AUTH.
        var isLoginSkipped = false
        handle.onConnected = { _, _ in
            isLoginSkipped = lacksLogin
            return !isLoginSkipped
        }
        let code = handle.setupResult == CURLE_OK ? curl_easy_perform(handle.pointer) : handle.setupResult
        return code == CURLE_OK
            ? nil : Self.failure(isLoginSkipped ? CURLE_LOGIN_DENIED : code, of: handle, refusal: refusal)
    }

    private static func failure(_ code: CURLcode, of handle: CurlHandle, refusal: (code: Int, text: String)?) -> Failure
    {
        if let reason = handle.tlsReason(of: code) { return .connection(reason, isTemporary: false) }
        if let refusal {
            return code == CURLE_LOGIN_DENIED
                ? .loginRefused(code: refusal.code) : .refused(code: refusal.code, text: refusal.text)
        }
        return switch code {
        case CURLE_USE_SSL_FAILED:
            .connection("the server does not offer STARTTLS; check mail.security", isTemporary: false)
        case CURLE_LOGIN_DENIED:
            .connection("the server offers neither AUTH PLAIN nor AUTH LOGIN", isTemporary: false)
        case CURLE_WEIRD_SERVER_REPLY, CURLE_WRITE_ERROR:
            .connection("the server does not speak SMTP", isTemporary: false)
        case _ where handle.hasConnected: .interrupted
        default: .connection(handle.reason(of: code), isTemporary: true)
        }
    }
}
