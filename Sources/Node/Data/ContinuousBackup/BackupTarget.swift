import FluxConfiguration
import FluxCore
import FluxFiles
import FluxSecurity
import Foundation
import NIOCore
import NIOPosix

/// The directory or bucket of a continuous backup, with its key. `docs/operating/formats.md` describes what it holds.
struct BackupTarget: Sendable {
    private static let format = 1
    private static let catalogName = "catalog"
    /// Nothing can be decrypted without the catalog's salt, so it is stored twice.
    private static let catalogCopies = [catalogName, "catalog-copy"]
    private static let writerName = "writer"
    private static let catalogLimit = 16 << 20
    /// A mount that hangs must not take the threads on which the node stores and serves files.
    private static let threads = {
        let pool = NIOThreadPool(numberOfThreads: 2)
        pool.start()
        return pool
    }()

    let location: BackupLocation
    let settings: BackupSettings
    let storage: any ListedStorage
    let cipher: BackupCipher
    /// Nil for a bucket, and for a directory that is only read.
    let fileSystem: FileSystem?

    struct FileSystem: Sendable {
        let device: dev_t
        /// exFAT and SMB have no symbolic links.
        let hasLinks: Bool

        /// Tries a link, unless `known` is for the same device.
        init?(at path: String, known: FileSystem?) {
            var status = stat()
            guard stat(path, &status) == 0 else { return nil }
            device = status.st_dev
            if let known, known.device == device {
                hasLinks = known.hasLinks
            } else {
                unlink(path + "/.link")
                hasLinks = symlink("catalog", path + "/.link") == 0
                unlink(path + "/.link")
            }
        }
    }

    /// The catalog is nil if the target has no backup. A wrong passphrase is refused. It may block.
    /// - Parameters:
    ///   - known: an earlier result, which saves a new connection and the slow derivation of the key.
    ///   - formerSalt: is used again if the catalog is gone.
    static func open(
        _ settings: BackupSettings, writes: Bool, known: BackupTarget? = nil, formerSalt: [UInt8]? = nil
    ) async throws -> (BackupTarget, BackupCatalog?) {
        guard let location = settings.target, let passphrase = settings.targetPassphrase ?? settings.passphrase else {
            throw CommandFailure(.configuration, "the backup is encrypted; give its passphrase with --passphrase-file")
        }
        let storage =
            try (location.path == nil ? known?.storage : nil) ?? storage(at: location, settings, writes: writes)
        let fileSystem = writes ? location.path.flatMap { FileSystem(at: $0, known: known?.fileSystem) } : nil
        var cipher = known?.cipher
        func target(salt: [UInt8]) throws -> BackupTarget {
            let derived =
                try (cipher?.header.salt == salt ? cipher : nil) ?? BackupCipher(passphrase: passphrase, salt: salt)
            cipher = derived
            return BackupTarget(
                location: location, settings: settings, storage: storage, cipher: derived, fileSystem: fileSystem)
        }
        var failure: (any Error)?
        for name in catalogCopies {
            do {
                guard let stored = try await readCatalog(name, in: storage) else { continue }
                let opened = try target(salt: stored.header.salt)
                return (opened, try opened.decrypt(stored))
            } catch {
                // A bucket that does not answer would take as long again.
                if error is StorageError, location.path == nil { throw error }
                failure = failure ?? error
            }
        }
        if let failure { throw failure }
        let salt = formerSalt ?? known?.cipher.header.salt ?? SecureRandom.bytes(BackupCipher.saltLength)
        return (try target(salt: salt), nil)
    }

    private func decrypt(_ stored: (header: BackupCipher.Header, content: [UInt8])) throws -> BackupCatalog {
        guard cipher.header == stored.header else {
            throw CommandFailure(
                .configuration, "the passphrase is wrong: the backup in \(location) was made with another one")
        }
        guard let text = unseal(stored.content, name: Self.catalogName) else {
            throw CommandFailure.damagedBackup("its catalog cannot be decrypted")
        }
        return try BackupCatalog(parsing: text)
    }

    static func storage(at location: BackupLocation, _ settings: BackupSettings, writes: Bool) throws
        -> any ListedStorage
    {
        switch location {
        case .directory(let path):
            guard writes else { return DirectoryStorage(reading: path) }
            // Not its parents: they may be a disk that is not mounted.
            guard mkdir(path, 0o711) == 0 || errno == EEXIST else { throw CommandFailure.cannotCreate(path) }
            return try DirectoryStorage(root: path, threads: threads)
        case .bucket(let endpoint, let name, let prefix):
            guard let key = settings.s3.accessKey, let secret = settings.s3.secretKey,
                let bucket = S3Configuration(
                    endpoint: endpoint, bucket: name, region: settings.s3.region,
                    credentials: .init(accessKeyID: key.exposed, secretAccessKey: secret.exposed), prefix: prefix,
                    isPathStyle: settings.s3.pathStyle)
            else {
                throw CommandFailure(.configuration, "a bucket needs backup.s3.access_key and backup.s3.secret_key")
            }
            return try S3Storage(bucket, group: .singletonMultiThreadedEventLoopGroup)
        }
    }

    private static func read(_ name: String, in storage: any ObjectStorage) async throws -> [UInt8]? {
        guard let object = try await storage.open(key(name), range: nil) else { return nil }
        var bytes: [UInt8] = []
        while bytes.count < catalogLimit, let piece = try await object.reader.next() {
            bytes += piece.readableBytesView
        }
        return bytes
    }

    /// Who may back up here. Only a takeover writes it, so the former server cannot undo that with a late catalog.
    func writer() async throws -> String? {
        try await Self.read(Self.writerName, in: storage).map { String(decoding: $0, as: UTF8.self) }
    }

    func setWriter(_ name: String) async throws {
        try await storage.put(
            UploadedContent(ByteBuffer(string: name)), at: Self.key(Self.writerName), contentType: "text/plain")
    }

    /// Gives the keys in one folder, with that folder, and reads none of the others.
    func list(_ folder: String, _ body: ([ObjectKey]) async throws -> Void) async throws {
        let place: BackupLocation =
            switch location {
            case .directory(let path): .directory("\(path)/\(folder)")
            case .bucket(let endpoint, let name, let prefix):
                .bucket(endpoint: endpoint, name: name, prefix: "\(prefix)\(folder)/")
            }
        if let path = place.path, access(path, F_OK) != 0, errno == ENOENT { return }
        try await Self.storage(at: place, settings, writes: true).list { keys in
            try await body(keys.map { try Self.key("\(folder)/\($0)") })
        }
    }

    // MARK: Objects that are encrypted as one chunk

    private func seal(_ text: [UInt8], name: String) throws -> [UInt8] {
        let salt = SecureRandom.bytes(BackupCipher.saltLength)
        var chunks = cipher.chunks(of: name, salt: salt)
        guard let sealed = chunks.seal(text) else { throw CommandFailure(.failure, "OpenSSL cannot encrypt") }
        return salt + sealed
    }

    private func unseal(_ content: [UInt8], name: String) -> [UInt8]? {
        var chunks = cipher.chunks(of: name, salt: Array(content.prefix(BackupCipher.saltLength)))
        return chunks.open(Array(content.dropFirst(BackupCipher.saltLength)))
    }

    /// - Parameter text: less than 16 MiB.
    func writeSealed(_ text: [UInt8], at path: String) async throws {
        try await storage.put(
            UploadedContent(ByteBuffer(bytes: seal(text, name: path))), at: Self.key(path),
            contentType: "application/octet-stream")
    }

    /// Nil if it is missing or damaged.
    func readSealed(at path: String) async throws -> [UInt8]? {
        try await Self.read(path, in: storage).flatMap { unseal($0, name: path) }
    }

    // MARK: The catalog

    static func hasCatalog(_ storage: any ObjectStorage) async throws -> Bool {
        for name in catalogCopies where try await read(name, in: storage) != nil { return true }
        return false
    }

    /// Throws if a backup has been made here. A new catalog would have another salt, and so make that backup unreadable.
    func requireNoBackup() async throws {
        try await list(BackupDump.folder) { keys in
            guard !keys.isEmpty else { return }
            throw CommandFailure(
                .unavailable,
                "\(location) holds a backup without its catalog; bring that back, or choose another backup.target")
        }
    }

    private static func readCatalog(_ name: String, in storage: any ObjectStorage) async throws
        -> (header: BackupCipher.Header, content: [UInt8])?
    {
        guard let bytes = try await read(name, in: storage) else { return nil }
        let json = try? JSON.parse(bytes)
        guard json?["format"]?.intValue ?? format <= format else {
            throw CommandFailure(.configuration, "the backup is from a newer Flux; upgrade Flux first")
        }
        func field(_ name: String) -> [UInt8]? { json?[name]?.stringValue.flatMap { Hexadecimal.decode($0) } }
        guard let salt = field("salt"), salt.count == BackupCipher.saltLength, let check = field("check"),
            let content = field("content")
        else { throw CommandFailure.damagedBackup("its catalog cannot be read") }
        return (BackupCipher.Header(salt: salt, check: check), content)
    }

    /// - Parameter withCopy: false if only the end of a chain has moved. A restore finds the later WAL without it.
    func write(_ catalog: BackupCatalog, withCopy: Bool) async throws {
        let sealed = try seal(catalog.json.encoded(), name: Self.catalogName)
        let json: JSON = [
            "format": JSON(Self.format), "salt": .string(Hexadecimal.encode(cipher.header.salt)),
            "check": .string(Hexadecimal.encode(cipher.header.check)),
            "content": .string(Hexadecimal.encode(sealed)),
        ]
        for name in withCopy ? Self.catalogCopies.reversed() : [Self.catalogName] {
            try await storage.put(
                UploadedContent(ByteBuffer(bytes: json.encoded())), at: Self.key(name), contentType: "application/json")
        }
    }

    // MARK: Files

    /// Gives the stored keys.
    func listFiles(_ body: ([ObjectKey]) async throws -> Void) async throws {
        try await list("files") { keys in
            try await body(keys.filter { $0.segments.count == 3 && $0.segments[2].count == 64 })
        }
    }

    /// How the catalog names a file.
    static func digest(of storedKey: ObjectKey) -> String { String(storedKey.segments[2].prefix(16)) }

    /// Whether it has the file, and with that size before the encryption.
    func hasFile(at key: ObjectKey, size: Int) async throws -> Bool {
        let tags = (size / BackupCipher.chunkLength + 1) * BackupCipher.tagLength
        return try await storage.open(storedKey(of: key), range: nil)?.size == BackupCipher.saltLength + size + tags
    }

    /// Where the target keeps a file of the node's storage.
    func storedKey(of key: ObjectKey) throws -> ObjectKey {
        try Self.key(cipher.storedName(of: BackupEntry.name(of: key)))
    }

    func encrypt(_ file: OpenObject, at key: ObjectKey, spool: UploadSpool) async throws -> UploadedContent {
        try await spool.collect(CipherReader(.encrypt, file.reader, name: BackupEntry.name(of: key), cipher: cipher))
    }

    /// Nil if the file is missing or damaged.
    func file(at key: ObjectKey, spool: UploadSpool) async throws -> UploadedContent? {
        guard let object = try await storage.open(storedKey(of: key), range: nil) else { return nil }
        do {
            return try await spool.collect(
                CipherReader(.decrypt, object.reader, name: BackupEntry.name(of: key), cipher: cipher))
        } catch let error as StorageError where error == CipherReader.damage {
            return nil
        }
    }

    static func key(_ path: String) throws -> ObjectKey {
        guard let key = ObjectKey(path: path) else { throw StorageError.refused("\(path) is no key") }
        return key
    }
}
