import FluxCore
import FluxSecurity
import FluxStore

/// Issues WebAuthn's challenges and checks their responses. A challenge is a ticket: it works once, for one purpose, on any node.
struct PasskeyService: Sendable {
    /// The most passkeys of one person.
    static let limit = 20
    /// A visitor's challenge takes one of these places at random, and replaces what is there. So no flood fills the table.
    private static let visitorPlaces = 1 << 18

    let store: Passkeys
    /// Nil where the server's address allows no passkeys.
    let configured: RelyingParty?
    private let tickets: Tickets

    init(_ database: Database, origin: PublicOrigin) {
        store = Passkeys(database)
        configured = RelyingParty(origin)
        tickets = Tickets(database)
    }

    /// Throws unless the person can have another passkey.
    func requireRoom(for userID: UserID) async throws {
        _ = try party()
        guard try await store.credentials(of: userID).count < Self.limit else { throw APIError.tooManyPasskeys }
    }

    func creationOptions(for user: User) async throws -> JSON {
        try await party().creationOptions(
            challenge: tickets.issue(.addPasskey, to: user.id.description), for: user,
            excluding: descriptors(of: user.id))
    }

    /// Checks a new passkey, and returns the statement that stores it.
    func adding(_ credential: JSON, id: Snowflake, name: String, of userID: UserID) async throws -> Statement {
        let response = try PasskeyResponse(credential, .create, for: party())
        let key = Passkeys.Key(
            id: id, userID: userID, publicKey: try response.publicKey(), isPasswordless: response.isUserVerified)
        try await spendChallenge(of: response, .addPasskey, holder: userID)
        try await requireRoom(for: userID)
        return Passkeys.adding(
            key, credentialID: response.credentialID, signCount: response.signCount, transports: response.transports,
            name: name)
    }

    /// For a login without a name or password.
    func loginOptions() async throws -> JSON {
        let place = "visitor \(Int.random(in: 0..<Self.visitorPlaces))"
        return try await party().requestOptions(challenge: tickets.issue(.passkeyLogin, to: place), allowing: [])
    }

    /// Finds who logs in. The passkey stands for both factors, so it must have verified them.
    func identify(_ credential: JSON) async throws -> UserID {
        let (response, key) = try await verify(credential, .passkeyLogin, of: nil)
        guard response.isUserVerified, key.isPasswordless else { throw APIError.passkeyNeedsPassword }
        try await use(key, response, makesPasswordless: false)
        return key.userID
    }

    /// For a second factor.
    func options(_ purpose: AccountTickets.Purpose, of userID: UserID) async throws -> JSON {
        let known = try await descriptors(of: userID)
        guard !known.isEmpty else { throw APIError.unknownPasskey }
        return try await party().requestOptions(
            challenge: tickets.issue(purpose, to: userID.description), allowing: known)
    }

    /// Accepts a passkey as this person's second factor.
    func spend(_ credential: JSON, _ purpose: AccountTickets.Purpose, of userID: UserID) async throws {
        let (response, key) = try await verify(credential, purpose, of: userID)
        // Whoever finds a key without a PIN can give it one. So its verification counts only once a first factor has vouched for it.
        try await use(key, response, makesPasswordless: purpose == .passkeySecondStep && response.isUserVerified)
    }

    private func party() throws(APIError) -> RelyingParty {
        guard let configured else { throw .noPasskeys }
        return configured
    }

    private func verify(_ credential: JSON, _ purpose: AccountTickets.Purpose, of userID: UserID?) async throws
        -> (PasskeyResponse, Passkeys.Key)
    {
        let response = try PasskeyResponse(credential, .get, for: party())
        try await spendChallenge(of: response, purpose, holder: userID)
        guard let key = try await store.find(credentialID: response.credentialID), userID == nil || key.userID == userID
        else { throw APIError.unknownPasskey }
        try response.verify(publicKey: key.publicKey, of: key.userID)
        return (response, key)
    }

    private func spendChallenge(of response: PasskeyResponse, _ purpose: AccountTickets.Purpose, holder: UserID?)
        async throws
    {
        let ticket = try await tickets.read(response.challenge, purpose, spending: true)
        if let holder, ticket.holder != holder.description { throw APIError.badTicket }
    }

    private func use(_ key: Passkeys.Key, _ response: PasskeyResponse, makesPasswordless: Bool) async throws {
        guard try await store.use(key.id, signCount: response.signCount, makesPasswordless: makesPasswordless) else {
            throw APIError.badPasskey("Its signature counter has not grown, so it may be a copy.")
        }
    }

    private func descriptors(of userID: UserID) async throws -> [JSON] {
        try await store.credentials(of: userID).map { id, transports -> JSON in
            [
                "type": "public-key", "id": .string(Base64URL.encode(id)),
                "transports": .array(transports.map(JSON.string)),
            ]
        }
    }
}

extension APIError {
    static let noPasskeys = APIError(
        status: 404, code: 0, message: "Passkeys need a public_url with https and a host name.")
    /// It may be somebody else's.
    static let unknownPasskey = APIError(status: 404, code: 910_070, message: "Unknown Passkey")
    static func badPasskey(_ reason: String) -> APIError {
        APIError(status: 400, code: 910_071, message: "The passkey was refused. \(reason)")
    }
    static let passkeyNeedsPassword = APIError(
        status: 400, code: 910_072, message: "Log in with your password first, and then use this passkey.")
    static let tooManyPasskeys = APIError(
        status: 400, code: 910_073, message: "Maximum number of passkeys reached (\(PasskeyService.limit))")
}
