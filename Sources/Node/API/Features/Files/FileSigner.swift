import FluxCore
import FluxSecurity
import FluxStore
import NIOConcurrencyHelpers

/// Signs the addresses of attachments in Discord's form: `ex` and `is` are seconds since 1970 in hexadecimal, and `hm` is their HMAC.
///
/// Every node gives every reader the same signature for half a day. So pages can be shared, and a file that is read again costs no HMAC.
///
/// The files of scheduled messages and interactions have ids below 2^62, and cost a query if they come without a
/// signature.
package final class FileSigner: FileSigning {
    private static let periodSeconds: Int64 = 43_200

    private let key: [UInt8]
    private let now: @Sendable () -> Timestamp
    private let recent = NIOLockedValueBox(
        GenerationCache<FileID, (issued: Int64, signature: String)>(generationLimit: 16_384))

    package init(key: [UInt8], now: @escaping @Sendable () -> Timestamp = Timestamp.now) {
        (self.key, self.now) = (key, now)
    }

    /// Derives its key from the data key, which all nodes share and every backup keeps. Nil if the database has none.
    /// - Parameter cluster: its id, so that a copy of the cluster signs differently.
    package convenience init?(_ database: Database, cluster: [UInt8]) {
        guard let key = database.sealer.cipher?.seal(cluster, purpose: "file signatures") else { return nil }
        self.init(key: key)
    }

    package func signature(of file: FileID, lifetime: Duration?) -> String {
        let issued = now().seconds / Self.periodSeconds * Self.periodSeconds
        if let lifetime { return signature(of: file, issued: issued, expires: issued + lifetime.components.seconds) }
        if let known = recent.withLockedValue({ $0.find(file) }), known.issued == issued { return known.signature }
        let new = signature(of: file, issued: issued, expires: issued + 2 * Self.periodSeconds)
        recent.withLockedValue { $0.insert((issued, new), for: file) }
        return new
    }

    package func expiry(of file: FileID, signedWith parameters: [String: String]) -> Timestamp? {
        guard let expires = parameters["ex"].flatMap({ Int64($0, radix: 16) }),
            let issued = parameters["is"].flatMap({ Int64($0, radix: 16) }), let given = parameters["hm"],
            ConstantTime.equal(code(of: file, issued: issued, expires: expires).utf8, given.utf8)
        else { return nil }
        return Timestamp(milliseconds: expires * 1_000)
    }

    private func signature(of file: FileID, issued: Int64, expires: Int64) -> String {
        let code = code(of: file, issued: issued, expires: expires)
        return "ex=\(String(expires, radix: 16))&is=\(String(issued, radix: 16))&hm=\(code)&"
    }

    private func code(of file: FileID, issued: Int64, expires: Int64) -> String {
        let message = "\(file.channelID) \(file.attachmentID) \(issued) \(expires)"
        return Hexadecimal.encode(HMAC.sha256(key: key, message: message.utf8).prefix(16))
    }
}
