import FluxCore
import FluxFuzzing
import Testing

@testable import FluxAPI

/// The decisions of OAuth2 that need no store. `test_oauth2.py` has the flows.
@Suite struct OAuthRequestTests {
    @Test(arguments: [
        "https://example.org", "https://example.org:8443/a?b=c", "http://localhost:3000/back", "http://127.0.0.1/",
        "http://[::1]:80/", "http://app.localhost/", "org.example.app:/back",
    ])
    func aRedirectIsAccepted(text: String) {
        #expect(RedirectURI.fault(of: text, allowsHTTP: false) == nil)
    }

    @Test(arguments: [
        "", "/back", "//example.org", "example.org", "example.org:443/back", "https://example.org/#a", "https://",
        "https://*.example.org/", "https://example.org@other.example/", "https://example.org\\.other.example/",
        "https://example.org/a b", "https://exämple.org/", "javascript:alert(1)", "javascript://a.b/%0aalert(1)",
        "data:text/html,a.b:/", "file:///a.b",
    ])
    func aRedirectIsRefused(text: String) {
        #expect(RedirectURI.fault(of: text, allowsHTTP: true) != nil)
    }

    @Test(arguments: [
        "http://example.org/", "http://192.168.1.2/", "http://notlocalhost/", "http://localhost.example.org/",
    ])
    func plainHTTPIsOnlyForAServerWithoutTLS(text: String) {
        #expect(RedirectURI.fault(of: text, allowsHTTP: false) != nil)
        #expect(RedirectURI.fault(of: text, allowsHTTP: true) == nil)
    }

    @Test func noLinkLeadsToAnAddressThatIsNotRegistered() {
        var application = Application(id: Snowflake(1), name: "a", ownerID: Snowflake(2), verifyKey: "")
        application.redirectURIs = ["https://a.example/k"]
        var generator = FuzzGenerator(seed: 75)
        var accepted = 0
        for _ in 0..<FuzzBudget.inputs {
            let query = generator.mutate(
                "response_type=code&redirect_uri=https%3A%2F%2Fa.example%2Fk&scope=identify+bot&state=a%26b",
                alphabet: "&=%+#/2F0a\u{212A}\u{0}")
            guard let parameters = OAuthParameters(Array(query.utf8)),
                let request = try? AuthorizationRequest(parameters, for: application)
            else { continue }
            if request.error == nil { accepted += 1 }
            let parts = request.refusalLocation(issuer: "https://chat.example").split(separator: "?")
            #expect(parts.count == 2 && ["https://a.example/k", "/oauth2/authorized"].contains(parts[0]), "\(query)")
            let answer = QueryParameters(parts.last.map(String.init))
            if request.redirectURI != nil {
                #expect(answer["state"] == request.state && answer.all("error").count == 1)
            }
        }
        #expect(accepted > 0)
    }

    @Test func basicCredentialsAreReadOrRefused() throws {
        // 12:s%2Dt
        let header = "Basic MTI6cyUyRHQ="
        let request = try TokenRequest(form: Array("client_id=12".utf8), authorization: header)
        #expect(request.clientID == Snowflake(12) && request.secret == "s-t")
        #expect(throws: OAuthError.self) { try TokenRequest(form: Array("client_id=13".utf8), authorization: header) }
        var generator = FuzzGenerator(seed: 76)
        for _ in 0..<FuzzBudget.inputs {
            let form = generator.mutate("client_id=12&client_secret=s-t&code=c", alphabet: "&=%+12é\u{0}")
            do throws(OAuthError) {
                let read = try TokenRequest(
                    form: Array(form.utf8), authorization: generator.mutate(header, alphabet: "=+/ MT6é"))
                #expect(read.secret != "")
            } catch {
                #expect(error.kind == .invalidClient || error.kind == .invalidRequest)
            }
        }
    }
}
