import FluxConfiguration
import FluxSecurity
import Foundation

/// The encryption of a backup under a passphrase. `docs/operating/formats.md` has the format.
struct BackupCipher: Sendable {
    /// What a manifest says of its encryption.
    struct Header: Equatable {
        let salt: [UInt8]
        /// Tells a wrong passphrase from a damaged file.
        let check: [UInt8]
    }

    static let saltLength = 32
    static let chunkLength = 1 << 16
    static let tagLength = 16

    let header: Header
    private let key: SealingKey

    init(passphrase: Secret, salt: [UInt8] = SecureRandom.bytes(saltLength)) throws(CommandFailure) {
        guard let key = SealingKey(passphrase: passphrase.exposed.precomposedStringWithCanonicalMapping, salt: salt)
        else { throw CommandFailure(.failure, "the backup's passphrase needs 64 MiB of free memory") }
        self.key = key
        header = Header(salt: salt, check: key.derive("check"))
    }

    /// The name under which a file is stored. An upload's own name is part of its address, which lets anybody fetch it.
    func storedName(of name: String) -> String {
        guard name.hasPrefix(BackupEntry.filesFolder) else { return name + ".enc" }
        let hidden = Hexadecimal.encode(key.derive("name", Array(name.utf8)))
        return "\(BackupEntry.filesFolder)\(hidden.prefix(2))/\(hidden)"
    }

    func chunks(of name: String, salt: [UInt8]) -> Chunks {
        Chunks(key: key.derive("file", salt + Array(name.utf8)))
    }

    /// The chunks of one file, in order. Only the last is shorter than `chunkLength`, so a file that was cut does not open.
    struct Chunks {
        let key: [UInt8]
        var count: UInt64 = 0

        mutating func seal(_ chunk: [UInt8]) -> [UInt8]? {
            AuthenticatedCipher(.aes256GCM, key: key)?.seal(chunk, nonce: nextNonce())
        }

        mutating func open(_ chunk: [UInt8]) -> [UInt8]? {
            AuthenticatedCipher(.aes256GCM, key: key)?.open(chunk, nonce: nextNonce())
        }

        private mutating func nextNonce() -> [UInt8] {
            defer { count += 1 }
            return (0..<12).reversed().map { UInt8(truncatingIfNeeded: count >> (8 * $0)) }
        }
    }
}
