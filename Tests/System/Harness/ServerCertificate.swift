import Foundation

/// A certificate that has signed itself, and its key, as files of a directory: for the client port of a node.
struct ServerCertificate: Sendable {
    let certificate: String
    let key: String

    /// Makes one for the loopback and that name, in the place of an earlier one. - Returns: the files.
    static func make(named name: String = "localhost", in directory: SystemDirectory) async throws -> ServerCertificate
    {
        let files = ServerCertificate(
            certificate: directory.file("certificate.pem"), key: directory.file("key.pem"))
        let made = try await ChildProcess.run(
            [
                "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2",
                "-subj", "/CN=\(name)", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", files.key, "-out",
                files.certificate,
            ], of: "/usr/bin/openssl")
        guard made.ending == .exit(0) else { throw HarnessError("openssl req: \(made.errors)") }
        return files
    }

    /// The arguments that make a node use the certificate.
    var arguments: [String] { ["--set", "tls.cert=\(certificate)", "--set", "tls.key=\(key)"] }

    /// The certificate that is in the file, or in other text, as base64.
    static func base64(in text: String) throws -> String {
        guard let begin = text.range(of: "-----BEGIN CERTIFICATE-----"),
            let end = text.range(of: "-----END CERTIFICATE-----", range: begin.upperBound..<text.endIndex)
        else { throw HarnessError("no certificate in: \(text)") }
        return text[begin.upperBound..<end.lowerBound].filter { !$0.isWhitespace }
    }
}
