import FluxOutgoing
import FluxSecurity
import Foundation
import NIOConcurrencyHelpers

/// The operator's SMTP server. Each letter has its own connection, of at most 20 seconds.
public struct MailServer: Sendable {
    public typealias Security = MailSecurity

    /// The mails that have failed since the last that was taken. Those that a failed `check` explains are left out.
    package struct Failures: Sendable {
        /// Up to two.
        package var recipients: Set<String> = []
        package var reason = ""
        /// Whether one has failed since the last `check`.
        package var isNew = false
    }

    private let recentFailures = NIOLockedValueBox(Failures())
    private let host: String
    private let port: Int
    private let sender: MailSender
    private let transfer: MailTransfer
    private let refusal: @Sendable () -> String?

    /// Connects to nothing yet. The server's certificate must lead to one of the system's authorities.
    /// - Parameter refusal: while it gives a reason, every mail fails with that, and nothing is sent.
    public init(
        host: String, port: Int, security: Security, sender: MailSender, account: (name: String, password: String)?,
        refusal: @escaping @Sendable () -> String? = { nil }
    ) {
        self.refusal = refusal
        self.host = host
        self.port = port
        self.sender = sender
        transfer = MailTransfer(
            host: host, port: port, security: security, sender: sender.mailbox.text, account: account)
    }

    /// Returns when the server has taken the letter.
    func send(_ letter: MailMessage) async throws(MailFailure) {
        do {
            try await converse(sending: letter)
            recentFailures.withLockedValue { $0 = Failures() }
        } catch {
            recentFailures.withLockedValue {
                if $0.recipients.count < 2 { $0.recipients.insert(letter.recipient.text) }
                ($0.reason, $0.isNew) = (error.description, true)
            }
            throw error
        }
    }

    package var failures: Failures { recentFailures.withLockedValue(\.self) }

    /// Connects, signs in and names the sender, but sends no mail.
    package func check() async throws {
        recentFailures.withLockedValue { $0.isNew = false }
        do {
            try await converse(sending: nil)
        } catch {
            recentFailures.withLockedValue { $0 = Failures() }
            throw error
        }
    }

    private func converse(sending letter: MailMessage?) async throws(MailFailure) {
        if let reason = refusal() { throw MailFailure(reason) }
        let date = HTTPDate().text(at: Int(Date().timeIntervalSince1970)).replacing("GMT", with: "+0000")
        let id = SecureRandom.text(byteCount: 18)
        do {
            try await transfer.run(
                sending: letter.map { ($0.recipient.text, $0.encoded(from: sender, id: id, date: date)) })
        } catch {
            throw failure(error)
        }
    }

    private func failure(_ failure: MailTransfer.Failure) -> MailFailure {
        switch failure {
        case .refused(let code, let text):
            // A refusal often quotes the recipient, and a failure is logged.
            let words = text.split(separator: " ").map { $0.contains("@") ? "***" : $0 }.joined(separator: " ")
            return MailFailure("the server answered \(code) \(words.prefix(200))", isTemporary: code / 100 == 4)
        case .loginRefused(let code):
            return MailFailure(
                "the server answered \(code) to mail.username and mail.password", isTemporary: code / 100 == 4)
        case .interrupted:
            return MailFailure(
                "the server closed the connection or did not answer; check mail.security", isTemporary: true)
        case .connection(let reason, let isTemporary):
            return MailFailure("\(host):\(port): \(reason)", isTemporary: isTemporary)
        }
    }
}

/// The reason, for the operator, why a mail was not sent. It holds no secret.
struct MailFailure: Error, CustomStringConvertible {
    let description: String
    /// Whether a later try may work: after a 4xx reply (RFC 5321, 4.2.1), or a connection that failed.
    let isTemporary: Bool

    init(_ description: String, isTemporary: Bool = false) {
        self.description = description
        self.isTemporary = isTemporary
    }
}
