import Foundation

/// An address that is safe in an SMTP command and in a header: ASCII, without quotes, brackets, commas or spaces.
public struct Mailbox: Sendable {
    let text: String
    let domain: Substring

    /// Nil for any other text.
    public init?(_ text: String) {
        func isPlain(_ part: Substring, or signs: String) -> Bool {
            !part.isEmpty && part.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || signs.contains($0)) }
        }
        let parts = text.split(separator: "@", omittingEmptySubsequences: false)
        guard text.utf8.count <= 254, parts.count == 2, isPlain(parts[0], or: ".#$&'*+-/=?^_`{|}~"),
            isPlain(parts[1], or: ".-")
        else { return nil }
        self.text = text
        domain = parts[1]
    }
}

/// A plain-text mail to one person.
struct MailMessage {
    let recipient: Mailbox
    /// At most 45 bytes, which fill one encoded word (RFC 2047).
    let subject: String
    let text: String

    /// The message of RFC 5322. In base 64, no line of the body begins with the dot that would end it.
    func encoded(from sender: Mailbox, id: String, date: String) -> String {
        let body = Data(text.replacing("\n", with: "\r\n").utf8)
        let title = subject.allSatisfy(\.isASCII) ? subject : "=?UTF-8?B?\(Data(subject.utf8).base64EncodedString())?="
        return [
            "From: \(sender.text)", "To: \(recipient.text)", "Subject: \(title)", "Date: \(date)",
            "Message-ID: <\(id)@\(sender.domain)>", "Auto-Submitted: auto-generated", "MIME-Version: 1.0",
            "Content-Type: text/plain; charset=utf-8", "Content-Transfer-Encoding: base64", "",
            body.base64EncodedString(options: [
                .lineLength76Characters, .endLineWithCarriageReturn, .endLineWithLineFeed,
            ]),
        ].joined(separator: "\r\n")
    }
}
