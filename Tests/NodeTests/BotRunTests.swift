import FluxFuzzing
import FluxOutgoing
import Foundation
import Testing

@testable import FluxBotRun

@Suite("flux bot run")
struct BotRunTests {
    /// `flux:s3` in Base64.
    private let login = "\r\nproxy-authorization: Basic Zmx1eDpzMw==\r\n\r\n"

    @Test func onlyDiscordsDomainsAreAnsweredFor() {
        for host in ["discord.com", "discord.com.", "gateway-us-east1-b.discord.gg"] {
            #expect(DiscordHosts.contains(host))
        }
        for host in ["notdiscord.com", "discord.com.example", "com", ""] { #expect(!DiscordHosts.contains(host)) }
    }

    @Test func aRequestNeedsTheSecret() throws {
        let address = try #require(WebAddress("https://[::1]:8443"))
        let cases: [(String, ProxyRequest)] = [
            ("PRELOAD s3\r\n\r\n", .preloaded), ("PRELOAD s\r\n\r\n", .unauthorized),
            ("CONNECT [::1]:8443 HTTP/1.1" + login, .tunnel(address)),
            ("CONNECT [::1]:8443 HTTP/1.1\r\n\r\n", .unauthorized),
            ("GET https://[::1]:8443/ HTTP/1.1" + login, .forward(address)), ("GET / HTTP/1.1" + login, .malformed),
        ]
        var generator = FuzzGenerator(seed: 5)
        for (head, request) in cases { #expect(ProxyRequest(head: head, secret: "s3") == request) }
        for _ in 0..<FuzzBudget.inputs {
            let bytes = generator.mutate(Array(generator.pick(cases).0.utf8), alphabet: Array(" :\r\n[]/".utf8))
            let head = String(decoding: bytes, as: UTF8.self)
            #expect(ProxyRequest(head: head, secret: "another secret") == .unauthorized)
            if ProxyRequest(head: head, secret: "s3") == .preloaded { #expect(head.contains("PRELOAD")) }
        }
    }

    @Test func exceptionsOfTheUsersProxyHoldButNotForDiscord() throws {
        let original = [
            "HTTPS_PROXY": "proxy.test:3128", "no_proxy": ".Corp.test, 10.0.0.0/8,a.test:8443,.com,*.discord.gg",
        ]
        let settings = try ProxySettings(original)
        for (host, port) in [("chat.corp.test", 443), ("10.1.2.3", 443), ("a.test", 8_443), ("::1", 443)] {
            #expect(settings.proxy(for: host, port: port) == nil)
        }
        for host in ["a.test", "notcorp.test", "11.0.0.1"] {
            #expect(settings.proxy(for: host, port: 443)?.description == "proxy.test:3128")
        }
        #expect(
            settings.environment(original, withProxy: "ours") == [
                "HTTPS_PROXY": "ours", "https_proxy": "ours", "no_proxy": ".corp.test,10.0.0.0/8,a.test:8443",
            ])
    }

    @Test func aProxyThatWasSwitchedOffStaysOff() throws {
        let original = ["http_proxy": "proxy.test", "NO_PROXY": "*"]
        let changed = try ProxySettings(original).environment(original, withProxy: "ours")
        #expect(changed == ["HTTPS_PROXY": "ours", "https_proxy": "ours", "NO_PROXY": ""])
    }

    @Test func programsThatEscapeAreNamed() {
        #expect(Coverage.warning(for: "sh", path: "/nowhere:/bin") == nil)
        #expect(Coverage.warning(name: "start", head: Data("#!/bin/sh".utf8)) == nil)
        #expect(Coverage.warning(name: "bot", head: Data("\u{7F}ELF /lib/ld-musl".utf8))?.contains("glibc") == true)
        #expect(Coverage.warning(name: "docker", head: Data())?.contains("reaches Discord itself") == true)
    }
}
