/// A mail server's answer to one command (RFC 5321, 4.2).
struct SMTPReply: Equatable {
    static let byteLimit = 16 << 10

    let code: Int
    /// The text of each line.
    let lines: [String]

    /// Nil while its last line is missing. Bytes behind that line are refused: after STARTTLS they would pass for protected.
    static func read(_ bytes: [UInt8]) throws(MailFailure) -> SMTPReply? {
        guard bytes.count <= byteLimit else { throw MailFailure("the server's reply is too long") }
        var lines: [String] = []
        var rest = bytes[...]
        while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
            let line = rest[..<end].filter { $0 != UInt8(ascii: "\r") }
            rest = rest[(end + 1)...]
            guard let code = Int(String(decoding: line.prefix(3), as: UTF8.self)), (200...599).contains(code) else {
                throw MailFailure("the server does not speak SMTP")
            }
            lines.append(String(decoding: line.dropFirst(4), as: UTF8.self))
            if line.dropFirst(3).first == UInt8(ascii: "-") { continue }
            guard rest.isEmpty else { throw MailFailure("the server sent more than one reply") }
            return SMTPReply(code: code, lines: lines)
        }
        return nil
    }

    /// Whether this reply to EHLO lists the mechanism for AUTH.
    func offers(_ mechanism: Substring) -> Bool {
        lines.map { $0.uppercased().split(separator: " ") }.contains { $0.first == "AUTH" && $0.contains(mechanism) }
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
