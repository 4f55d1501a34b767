import FluxConfiguration
import FluxSecurity
import Foundation

/// Writes one new file of a backup, for this user alone, and encrypts it if there is a cipher.
struct BackupFileWriter {
    private let file: FileHandle
    private var chunks: BackupCipher.Chunks?
    private var pending: [UInt8] = []

    init(path: String, name: String, cipher: BackupCipher?) throws {
        let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw CommandFailure.cannotCreate(path) }
        file = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        guard let cipher else { return }
        let salt = SecureRandom.bytes(BackupCipher.saltLength)
        chunks = cipher.chunks(of: name, salt: salt)
        try file.write(contentsOf: Data(salt))
    }

    mutating func write(_ bytes: [UInt8]) throws {
        guard chunks != nil else { return try file.write(contentsOf: Data(bytes)) }
        var rest = (pending + bytes)[...]
        while rest.count >= BackupCipher.chunkLength {
            try seal(Array(rest.prefix(BackupCipher.chunkLength)))
            rest = rest.dropFirst(BackupCipher.chunkLength)
        }
        pending = Array(rest)
    }

    mutating func finish() throws {
        if chunks != nil { try seal(pending) }
        try file.close()
    }

    private mutating func seal(_ chunk: [UInt8]) throws {
        guard let sealed = chunks?.seal(chunk) else { throw CommandFailure(.failure, "OpenSSL cannot encrypt") }
        try file.write(contentsOf: Data(sealed))
    }
}

/// Reads what `BackupFileWriter` wrote. An encrypted file that was changed, cut or renamed is refused.
struct BackupFileReader {
    private let file: FileHandle
    private let name: String
    private var chunks: BackupCipher.Chunks?
    private var isAtEnd = false

    init(_ file: FileHandle, name: String, cipher: BackupCipher?) throws {
        self.file = file
        self.name = name
        chunks = try cipher?.chunks(of: name, salt: Array(file.read(upToCount: BackupCipher.saltLength) ?? Data()))
    }

    /// Nil at the end.
    mutating func next() throws -> [UInt8]? {
        guard !isAtEnd else { return nil }
        var piece = Array(try file.read(upToCount: BackupCipher.chunkLength + BackupCipher.tagLength) ?? Data())
        if chunks != nil {
            guard let text = chunks?.open(piece) else {
                throw CommandFailure.damagedBackup("\(name) cannot be decrypted")
            }
            piece = text
            isAtEnd = text.count < BackupCipher.chunkLength
        }
        return piece.isEmpty ? nil : piece
    }
}

extension CommandFailure {
    /// Gives the reason in `errno`.
    static func cannotCreate(_ path: String) -> CommandFailure {
        let reason = String(cString: strerror(errno))
        return CommandFailure(.cannotCreate, "\(path): cannot be created: \(reason)")
    }
}
