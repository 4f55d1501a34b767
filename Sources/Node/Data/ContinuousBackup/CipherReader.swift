import FluxFiles
import FluxSecurity
import NIOCore

/// Encrypts or decrypts an object while it is read, in the format of `BackupFileWriter`.
actor CipherReader: ObjectReader {
    /// What decrypting throws for an object that was changed, cut or renamed.
    static let damage = StorageError.refused("an object cannot be decrypted")

    enum Direction { case encrypt, decrypt }

    private let direction: Direction
    private let source: any ObjectReader
    private let name: String
    private let cipher: BackupCipher
    private var chunks: BackupCipher.Chunks?
    private var pending = ByteBuffer()
    private var isAtEnd = false

    init(_ direction: Direction, _ source: any ObjectReader, name: String, cipher: BackupCipher) {
        self.direction = direction
        self.source = source
        self.name = name
        self.cipher = cipher
    }

    func next() async throws(StorageError) -> ByteBuffer? {
        guard !isAtEnd else { return nil }
        return ByteBuffer(bytes: direction == .encrypt ? try await encrypt() : try await decrypt())
    }

    private func encrypt() async throws(StorageError) -> [UInt8] {
        if chunks == nil {
            let salt = SecureRandom.bytes(BackupCipher.saltLength)
            chunks = cipher.chunks(of: name, salt: salt)
            return salt
        }
        let text = try await read(BackupCipher.chunkLength)
        guard let sealed = chunks?.seal(text) else { throw .unavailable("OpenSSL cannot encrypt") }
        return sealed
    }

    private func decrypt() async throws(StorageError) -> [UInt8] {
        if chunks == nil { chunks = cipher.chunks(of: name, salt: try await read(BackupCipher.saltLength)) }
        let sealed = try await read(BackupCipher.chunkLength + BackupCipher.tagLength)
        guard let text = chunks?.open(sealed) else { throw Self.damage }
        return text
    }

    /// Gives fewer bytes only at the end.
    private func read(_ count: Int) async throws(StorageError) -> [UInt8] {
        while !isAtEnd, pending.readableBytes < count {
            pending.discardReadBytes()
            if let piece = try await source.next() { pending.writeImmutableBuffer(piece) } else { isAtEnd = true }
        }
        return pending.readBytes(length: min(count, pending.readableBytes)) ?? []
    }
}
