import FluxCore
import FluxFuzzing
import FluxSecurity
import Testing

@testable import FluxAPI

@Suite struct PasskeyTests {
    @Test func passkeysNeedAHostNameAndASecureContext() {
        func party(_ url: String) -> [String]? { RelyingParty(PublicOrigin(url: url)).map { [$0.id, $0.origin] } }
        #expect(party("https://Chat.Example:443") == ["chat.example", "https://chat.example"])
        #expect(party("https://chat.example:8443") == ["chat.example", "https://chat.example:8443"])
        #expect(party("http://127.0.0.1:8080") == ["localhost", "http://localhost:8080"])
        for url in ["http://chat.example", "https://192.0.2.1", "https://[2001:db8::1]:8443"] {
            #expect(party(url) == nil)
        }
    }

    @Test func damagedKeysOfAuthenticatorsAreReadOrRefused() throws {
        let point = Digest.sha256("a point".utf8)
        let key: [UInt8] = [0xA4, 1, 1, 3, 0x27, 0x20, 6, 0x21, 0x58, 32] + point
        func der(_ bytes: [UInt8]) -> [UInt8]? { CBOR(prefixOf: bytes[...]).flatMap(PasskeyPublicKey.der(fromCOSE:)) }
        let prefix = try #require(Base64URL.decode("MCowBQYDK2VwAyEA"))
        #expect(der(key + [0xA0]) == prefix + point)
        for length in 0..<key.count { #expect(CBOR(prefixOf: key.prefix(length)) == nil) }
        #expect(CBOR(prefixOf: ArraySlice(repeating: 0x81, count: 6000) + [0]) == nil)
        #expect(CBOR(prefixOf: [0x9B, 0x7F, 255, 255, 255, 255, 255, 255, 255, 0]) == nil)

        var generator = FuzzGenerator(seed: 78)
        for _ in 0..<FuzzBudget.inputs {
            let damaged = generator.mutate(key, alphabet: [0, 0x1B, 0x3B, 0x5B, 0x9B, 0xA1, 0xBF, 0xFF])
            guard let read = der(damaged), PasskeyPublicKey(der: read) != nil else { continue }
            #expect(read.starts(with: prefix) && damaged.firstRange(of: read.suffix(32)) != nil)
        }
    }

    @Test func responsesAreReadOrRefused() throws {
        let party = try #require(RelyingParty(PublicOrigin(url: "https://chat.example")))
        let hash = Digest.sha256(party.id.utf8)
        let data: [[UInt8]] = [hash, [0x45], [UInt8](repeating: 0, count: 20), [0, 3, 1, 2, 3]]
        let client = #"{"type":"webauthn.create","challenge":"abc","origin":"https://chat.example"}"#
        let key = try #require(Base64URL.decode("MCowBQYDK2VwAyEA")) + hash
        var generator = FuzzGenerator(seed: 77)
        var accepted = 0
        for _ in 0..<FuzzBudget.inputs {
            var parts: [[UInt8]] = [[1, 2, 3], data.flatMap { $0 }, Array(client.utf8), key]
            let changed = generator.below(parts.count)
            parts[changed] = generator.mutate(parts[changed], alphabet: [0, 1, 0x22, 0x30, 0x80, 0xFF])
            let texts = parts.map { JSON.string(Base64URL.encode($0)) }
            let whole: JSON = [
                "id": texts[0],
                "response": ["authenticatorData": texts[1], "clientDataJSON": texts[2], "publicKey": texts[3]],
            ]
            do throws(APIError) {
                let response = try PasskeyResponse(
                    generator.oneIn(5) ? generator.mutate(whole) : whole, .create, for: party)
                _ = try response.publicKey()
                accepted += 1
                #expect(response.credentialID == [1, 2, 3])
                #expect(parts[1].starts(with: hash))
            } catch {
                #expect(error.code == 910_071)
            }
        }
        #expect(accepted > 0)
    }
}
