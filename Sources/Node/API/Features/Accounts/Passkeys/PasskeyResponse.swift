import FluxCore
import FluxSecurity

/// A browser's `PublicKeyCredential` as JSON, checked as far as that needs nothing stored (WebAuthn 7.1 and 7.2).
///
/// Attestation is not asked for, and not checked.
struct PasskeyResponse: Sendable {
    enum Ceremony: String {
        case create = "webauthn.create"
        case get = "webauthn.get"
    }

    private struct Flags: OptionSet {
        let rawValue: UInt8
        static let userPresent = Flags(rawValue: 0x01)
        static let userVerified = Flags(rawValue: 0x04)
        static let backupEligible = Flags(rawValue: 0x08)
        static let backedUp = Flags(rawValue: 0x10)
        static let hasCredential = Flags(rawValue: 0x40)
    }

    /// The most characters of each binary field.
    private static let fieldLimit = 8192

    let credentialID: [UInt8]
    let challenge: String
    /// Whether the authenticator has checked a PIN, a fingerprint or the like.
    let isUserVerified: Bool
    let signCount: Int64
    private let fields: JSON
    private let signedBytes: [UInt8]
    /// What follows the id in a new passkey's data: its key, and any extensions.
    private let keyBytes: ArraySlice<UInt8>

    init(_ credential: JSON, _ ceremony: Ceremony, for party: RelyingParty) throws(APIError) {
        let fields = credential["response"] ?? JSON.null
        let id = try Self.bytes("id", of: credential)
        let clientBytes = try Self.bytes("clientDataJSON", of: fields)
        // 32 bytes of the party's hash, the flags, and 4 bytes of the count (WebAuthn 6.1).
        let data = try Self.authenticatorData(of: fields, ceremony)
        guard (1...1023).contains(id.count), data.count >= 37, let client = try? JSON.parse(clientBytes),
            client["type"]?.stringValue == ceremony.rawValue, let challenge = client["challenge"]?.stringValue
        else { throw .badPasskey("It is no response to \(ceremony.rawValue).") }
        guard client["origin"]?.stringValue == party.origin, client["crossOrigin"]?.boolValue != true,
            data.starts(with: Digest.sha256(party.id.utf8))
        else { throw .badPasskey("It was not used at \(party.origin).") }
        let flags = Flags(rawValue: data[32])
        guard flags.contains(.userPresent), flags.contains(.backupEligible) || !flags.contains(.backedUp) else {
            throw .badPasskey("Its flags are wrong.")
        }
        if ceremony == .create {
            // 16 bytes name the authenticator's model. The id follows, behind its length.
            let named: [UInt8] = [UInt8(id.count / 256), UInt8(id.count % 256)] + id
            guard flags.contains(.hasCredential), data.dropFirst(53).starts(with: named) else {
                throw .badPasskey("Its authenticator has made another credential.")
            }
        }
        self.fields = fields
        self.challenge = challenge
        credentialID = id
        isUserVerified = flags.contains(.userVerified)
        signCount = data[33..<37].reduce(Int64(0)) { $0 << 8 | Int64($1) }
        keyBytes = data.dropFirst(55 + id.count)
        signedBytes = data + Digest.sha256(clientBytes)
    }

    /// How a browser reaches a new passkey.
    var transports: [String] {
        let given = fields["transports"]?.arrayValue ?? []
        return ["ble", "hybrid", "internal", "nfc", "smart-card", "usb"].filter { given.contains(.string($0)) }
    }

    /// The key of a new passkey.
    func publicKey() throws(APIError) -> [UInt8] {
        let attested = CBOR(prefixOf: keyBytes).flatMap(PasskeyPublicKey.der(fromCOSE:))
        guard let key = attested ?? (try? Self.bytes("publicKey", of: fields)), PasskeyPublicKey(der: key) != nil else {
            throw .badPasskey("Its key must be ES256, Ed25519, or RS256 with 2,048 to 4,096 bits.")
        }
        return key
    }

    /// Checks the signature, and the user handle if there is one.
    func verify(publicKey: [UInt8], of userID: UserID) throws(APIError) {
        let signature = try Self.bytes("signature", of: fields)
        let handle = fields["userHandle"]?.stringValue ?? ""
        guard handle.isEmpty || handle == Base64URL.encode(RelyingParty.handle(of: userID)),
            PasskeyPublicKey(der: publicKey)?.isValid(signature: signature, for: signedBytes) == true
        else { throw .badPasskey("Its signature or user handle is wrong.") }
    }

    /// Some password managers give only the attestation object, without the copies of its parts that browsers add.
    private static func authenticatorData(of fields: JSON, _ ceremony: Ceremony) throws(APIError) -> [UInt8] {
        if ceremony == .create, let object = try? bytes("attestationObject", of: fields),
            let data = CBOR(prefixOf: object[...])?[.text("authData")]?.bytesValue
        {
            return data
        }
        return try bytes("authenticatorData", of: fields)
    }

    private static func bytes(_ name: String, of object: JSON) throws(APIError) -> [UInt8] {
        guard let text = object[name]?.stringValue, text.utf8.count <= fieldLimit, let bytes = Base64URL.decode(text)
        else {
            throw .badPasskey("Its \(name) must be at most \(fieldLimit) characters of base64url.")
        }
        return bytes
    }
}
