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

/// The value of `mail.from`: `flux@example.org`, or `Chess Club <flux@example.org>`.
public struct MailSender: Sendable {
    let mailbox: Mailbox
    private let name: String

    /// Nil for any other text, and for a name with control characters or of over 200 bytes.
    public init?(_ text: String) {
        var (name, address) = ("", text)
        if text.hasSuffix(">"), let start = text.lastIndex(of: "<") {
            name = text[..<start].trimmingCharacters(in: .whitespaces)
            address = String(text[start...].dropFirst().dropLast())
        }
        if name.count > 1, name.hasPrefix("\""), name.hasSuffix("\"") { name = String(name.dropFirst().dropLast()) }
        guard let mailbox = Mailbox(address), name.utf8.count <= 200,
            !name.unicodeScalars.contains(where: { $0.properties.generalCategory == .control })
        else { return nil }
        self.mailbox = mailbox
        self.name = name
    }

    /// The value of the From header.
    var header: String {
        if name.isEmpty { return mailbox.text }
        if name.allSatisfy(\.isASCII) {
            let escaped = name.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
            return "\"\(escaped)\" <\(mailbox.text)>"
        }
        // An encoded word holds whole characters, on a line of at most 76 (RFC 2047).
        var words = [""]
        for scalar in name.unicodeScalars {
            if words[words.count - 1].utf8.count + scalar.utf8.count > 42 { words.append("") }
            words[words.count - 1].unicodeScalars.append(scalar)
        }
        return words.map { "=?UTF-8?B?\(Data($0.utf8).base64EncodedString())?=\r\n " }.joined() + "<\(mailbox.text)>"
    }
}

/// A plain-text mail to one person.
struct MailMessage {
    let recipient: Mailbox
    /// At most 45 bytes, which fill one encoded word (RFC 2047).
    let subject: String
    let text: String

    /// The message of RFC 5322. In base 64, no line of the body begins with the dot that would end it.
    func encoded(from sender: MailSender, id: String, date: String) -> String {
        let body = Data(text.replacing("\n", with: "\r\n").utf8)
        let title = subject.allSatisfy(\.isASCII) ? subject : "=?UTF-8?B?\(Data(subject.utf8).base64EncodedString())?="
        return [
            "From: \(sender.header)", "To: \(recipient.text)", "Subject: \(title)", "Date: \(date)",
            "Message-ID: <\(id)@\(sender.mailbox.domain)>", "Auto-Submitted: auto-generated", "MIME-Version: 1.0",
            "Content-Type: text/plain; charset=utf-8", "Content-Transfer-Encoding: base64", "",
            body.base64EncodedString(options: [
                .lineLength76Characters, .endLineWithCarriageReturn, .endLineWithLineFeed,
            ]),
        ].joined(separator: "\r\n")
    }
}
