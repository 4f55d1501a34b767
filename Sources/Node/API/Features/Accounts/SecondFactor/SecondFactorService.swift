import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore
import Logging

/// A person's second factors: an authenticator app and passkeys, and ten recovery codes for when they are lost.
struct SecondFactorService: Sendable {
    let passkeys: PasskeyService
    private let store: SecondFactors
    private let methods: SignInMethods
    private let logins: LoginService
    private let logger: Logger
    private let now: @Sendable () -> Timestamp

    init(
        database: Database, logins: LoginService, origin: PublicOrigin, logger: Logger,
        now: @escaping @Sendable () -> Timestamp
    ) {
        store = SecondFactors(database)
        methods = SignInMethods(database)
        passkeys = PasskeyService(database, origin: origin)
        self.logins = logins
        self.logger = logger
        self.now = now
    }

    /// Adds the app, if `code` shows that it has the secret. Returns new recovery codes.
    /// - Parameter proof: needed from a person who has passkeys.
    func add(
        secret: String, code: String, proof: SecondFactorProof?, keepsSharing: Bool, for caller: Credential,
        owners: any Owners
    )
        async throws -> [String]
    {
        guard let generator = OneTimePassword(base32: secret) else { throw APIError.badSecondFactorSecret }
        guard let step = generator.step(of: Self.plain(code), at: now()) else { throw APIError.wrongCode }
        guard try await !methods.summary(of: caller.userID).hasApp else { throw APIError.hasSecondFactor }
        try await confirm(proof, of: caller.userID)
        let room = Passkeys.makingRoomForApp(of: caller.userID)
        guard
            let codes = try await add(
                generator.secret, step: step, after: room, keepsSharing: keepsSharing, for: caller, owners)
        else {
            throw APIError.hasSecondFactor
        }
        return codes
    }

    /// Adds a passkey. Returns recovery codes if it is the first factor.
    func add(passkey: JSON, id: Snowflake, name: String, keepsSharing: Bool, for caller: Credential, owners: any Owners)
        async throws
        -> [String]
    {
        let key = try await passkeys.adding(passkey, id: id, name: name, of: caller.userID)
        do {
            // Nobody learns this secret, and its step refuses every code.
            return try await add(
                SecureRandom.bytes(20), step: Passkeys.stepWithoutApp, after: key, keepsSharing: keepsSharing,
                for: caller, owners)
                ?? []
        } catch StoreError.constraint("passkeys_credential_id_key", _) {
            throw APIError.badPasskey("It has been added already.")
        }
    }

    /// Stores a secret and returns its recovery codes, unless the person has one. The first factor of an account with a home
    /// is also a revocation, because whoever held the home's domain may have made its other logins and its token.
    /// - Parameter keepsSharing: the person vouches for the token.
    private func add(
        _ secret: [UInt8], step: Int64, after first: Statement, keepsSharing: Bool, for caller: Credential,
        _ owners: any Owners
    ) async throws -> [String]? {
        let (userID, codes) = (caller.userID, Self.drawRecoveryCodes())
        let change = [first, SecondFactors.adding(secret: secret, step: step, codes: codes.map(Self.hash), of: userID)]
        let before = try await methods.summary(of: userID)
        if before.recoveryCodes == nil, before.hasHome, let own = caller.loginID {
            let revocation: Revocation = keepsSharing ? .passwordChange(keeping: own) : .homeLockout(keeping: own)
            guard try await logins.revoke(revocation, of: userID, with: change) else { return nil }
            await logger.attempt("show a person their remotes") {
                try await owners.publish(.userRemotesUpdate, [:], to: userID)
            }
        } else {
            guard try await store.add(change, of: userID, by: caller.loginID) else { return nil }
        }
        await announce(to: userID, owners)
        return codes
    }

    func remove(passkey id: Snowflake, of userID: UserID, owners: any Owners) async throws {
        try await passkeys.store.remove(id, of: userID)
        await announce(to: userID, owners)
    }

    func removeApp(of userID: UserID, owners: any Owners) async throws {
        try await passkeys.store.removeApp(of: userID)
        await announce(to: userID, owners)
    }

    /// Removes the app, the passkeys and the recovery codes, without asking for any.
    func remove(of userID: UserID, owners: any Owners) async throws {
        try await store.remove(of: userID)
        await announce(to: userID, owners)
    }

    /// Replaces all recovery codes.
    func renewRecoveryCodes(of userID: UserID) async throws -> [String] {
        let codes = Self.drawRecoveryCodes()
        try await store.replace(codes: codes.map(Self.hash), of: userID)
        return codes
    }

    /// Accepts a code of either sort, once. Throws 400/60008 for a wrong one, and 429 after too many.
    func spend(_ code: String, of userID: UserID) async throws {
        guard let secret = try await store.beginTry(of: userID) else {
            guard try await isOn(for: userID) else { throw APIError.noSecondFactor }
            throw APIError.rateLimited(retryAfter: Double(SecondFactors.pauseSeconds))
        }
        let isGood =
            if let step = OneTimePassword(secret: secret).step(of: Self.plain(code), at: now()) {
                try await store.spend(step: step, of: userID)
            } else {
                try await store.spend(code: Self.hash(code), of: userID)
            }
        guard isGood else { throw APIError.wrongCode }
    }

    /// Accepts a code or a passkey, once. Wrong codes do not pause passkeys, which cannot be guessed.
    func spend(_ proof: SecondFactorProof, of userID: UserID) async throws {
        switch proof {
        case .code(let code): try await spend(code, of: userID)
        case .passkey(let credential): try await passkeys.spend(credential, .passkeyConfirmation, of: userID)
        }
    }

    /// Asks for a proof if the person has a second factor. A missing one is refused like a wrong code, but is no try.
    func confirm(_ proof: SecondFactorProof?, of userID: UserID) async throws {
        guard try await isOn(for: userID) else { return }
        guard let proof else { throw APIError.wrongCode }
        try await spend(proof, of: userID)
    }

    private func isOn(for userID: UserID) async throws -> Bool {
        try await methods.summary(of: userID).recoveryCodes != nil
    }

    /// A failure here must not cost the person their recovery codes. Logins read the store, not the actor.
    private func announce(to userID: UserID, _ owners: any Owners) async {
        do {
            _ = try await owners.perform(
                UserCommand(caller: Caller(userID: userID, isBot: false), operation: .secondFactorChanged))
        } catch { logger.warning("user \(userID) was not told of their second factor: \(error)") }
    }

    private static func drawRecoveryCodes() -> [String] {
        (0..<10).map { _ in (0..<4).map { _ in Hexadecimal.encode(SecureRandom.bytes(2)) }.joined(separator: "-") }
    }

    /// People type codes with the spaces and dashes that they see.
    private static func plain(_ code: String) -> String {
        String(decoding: code.utf8.prefix(64), as: UTF8.self).lowercased().filter { !$0.isWhitespace && $0 != "-" }
    }

    private static func hash(_ code: String) -> [UInt8] { Digest.sha256(plain(code).utf8) }
}

extension APIError {
    static let hasSecondFactor = APIError(status: 400, code: 60001, message: "Two-factor authentication is already on.")
    static let noSecondFactor = APIError(status: 400, code: 60002, message: "Two-factor authentication is off.")
    static let badSecondFactorSecret = APIError(
        status: 400, code: 60005, message: "The secret must be 26 to 64 characters of base 32.")
    /// The code is missing or wrong.
    static let wrongCode = APIError(status: 400, code: 60008, message: "Invalid two-factor code")
}
