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
