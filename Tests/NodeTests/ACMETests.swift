import FluxCore
import FluxFuzzing
import FluxOutgoing
import Testing

@testable import FluxConfiguration
@testable import FluxRuntime

struct ACMETests {
    private let start = Timestamp(milliseconds: 1_800_000_000_000)

    private func schedule(days: Int64) -> RenewalSchedule {
        RenewalSchedule(validity: (start, start.adding(seconds: days * 86_400)))
    }

    @Test(arguments: [(90, 60), (45, 30), (6, 3)] as [(Int64, Int64)])
    func renewalIsDueByShareOfLifetime(days: Int64, due: Int64) {
        #expect(!schedule(days: days).isDue(at: start.adding(seconds: due * 86_400 - 1)))
        #expect(schedule(days: days).isDue(at: start.adding(seconds: due * 86_400)))
    }

    @Test func backoffDoublesUpToALimit() {
        let waits = [1, 2, 3, 1_000].map { schedule(days: 90).backoff(failures: $0, retryAfter: nil) }
        #expect(waits == [60, 120, 240, 21_600])
        #expect(schedule(days: 1).backoff(failures: 99, retryAfter: nil) == 2_880)
        #expect(RenewalSchedule().backoff(failures: 99, retryAfter: nil) == 3_600)
        #expect(RenewalSchedule().backoff(failures: 1, retryAfter: 50_000) == 50_000)
    }

    @Test func aPausedAccountGetsItsWholeLink() {
        let link = "https://portal.example/sfe/v1/unpause?jwt=" + String(repeating: "a.B-", count: 400)
        func line(_ type: String, _ detail: String) -> String {
            let problem: JSON = ["type": .string("urn:ietf:params:acme:error:" + type), "detail": .string(detail)]
            return ACMEError(problem: problem, domain: "a.example").description
        }
        let paused = line("rateLimited", "No certificates for a.example. Please visit: \(link)")
        #expect(paused.hasSuffix(" " + link) && !paused.contains("wait"))
        #expect(line("rateLimited", "too many certificates: see https://docs.example/limits").contains("wait"))
        // This type quotes a page that anybody may have written.
        #expect(!line("unauthorized", "Invalid response: \" \(link) \"").contains("unpause"))
    }

    @Test func retryAfterHasSecondsOrADate() {
        let texts = ["120", "-5", "99999999", "Fri, 15 Jan 2027 08:01:00 GMT", "soon"]
        #expect(texts.map { RetryAfter.seconds($0, now: start) } == [120, 0, 86_400, 60, nil])
    }

    @Test(arguments: [
        "http://a.example", "https://localhost", "https://192.0.2.1", "https://[::1]", "https://a..example",
    ])
    func acmeNeedsADomain(url: String) {
        var configuration = NodeConfiguration()
        configuration.tls.acme.isEnabled = true
        configuration.publicURL = url
        #expect(configuration.tlsProblems.map(\.key) == ["tls.acme.enabled"])
    }

    @Test func anyProblemBecomesOneLineAndAnyTargetStaysOnTheOrigin() async {
        var random = FuzzGenerator(seed: 8_555)
        let origin = "https://chat.example.org"
        for await _ in GivingWay(0..<FuzzBudget.inputs) {
            let problem: JSON = ["type": "urn:ietf:params:acme:error:dns", "detail": .string(random.text())]
            let line = ACMEError(problem: random.mutate(problem), domain: "a.example").description
            #expect(line.utf8.allSatisfy { (0x20..<0x7F).contains($0) })
            let date = random.mutate("Fri, 15 Jan 2027 08:01:00 GMT", alphabet: "0123456789 :,-")
            #expect((0...86_400).contains(RetryAfter.seconds(date, now: start) ?? 0))
            let usual = random.pick(["/a?b", "/.well-known/acme-challenge/0123456789abcdefghijklmn"])
            switch RedirectServer.Route(target: random.mutate(usual, alphabet: "/\\@.:\r\n #é"), origin: origin) {
            case .redirect(let url): #expect(WebAddress(url)?.origin == origin)
            case .challenge(let token): #expect(!token.contains { "/.\r\n\0".contains($0) })
            }
        }
    }
}
