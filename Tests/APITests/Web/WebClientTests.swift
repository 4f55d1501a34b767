import FluxCore
import Foundation
import NIOCore
import Testing

@testable import FluxAPI

/// The web client at the root of the origin, seen from a socket.
@Suite struct WebClientTests {
    /// A build as the client's own tools write it.
    private static func build(_ files: [String: String]) throws -> TestDirectory {
        let directory = try TestDirectory()
        for (name, text) in files {
            let file = URL(fileURLWithPath: directory.path + "/" + name)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(text.utf8).write(to: file)
        }
        return directory
    }

    private static let files = [
        "index.html": "<!doctype html>", "index.html.br": "page in br", "index.html.gz": "page in gzip",
        "sw.js": "worker", "manifest.webmanifest": "{}", "icon.svg": "<svg/>", ".cache": "no",
        "assets/main-4F2A.js": "script", "assets/main-4F2A.js.gz": "script in gzip", "assets/text-9C.woff2": "font",
        "assets/odd.gz": "alone",
    ]

    private static func run(
        _ files: [String: String] = files, _ body: @escaping @Sendable (TestClient) async throws -> Void
    ) async throws {
        let directory = try build(files)
        let client =
            files.isEmpty
            ? WebClient.none(publicOrigin: "http://chat.example")
            : try WebClient.read(directory.path, publicOrigin: "https://Chat.example:443")
        try await TestNode.run(webClient: client) { try await body($0.client) }
    }

    @Test func addressesOfTheClientAnswerWithThePage() async throws {
        try await Self.run { client in
            for path in [
                "/", "/?v=1", "/login", "/channels/@me/5", "/channels/%40me", "/invite/abc", "/settings", "/index.html",
            ] {
                let answer = try await client.send("GET", path, as: nil)
                #expect((answer.status, answer.text) == (200, "<!doctype html>"), "\(path)")
                #expect(answer["content-type"] == "text/html; charset=utf-8")
                #expect(answer["cache-control"] == "no-cache")
            }
            let page = [("accept", "text/html,application/xhtml+xml;q=0.9")]
            #expect(
                try await client.send("GET", "/oauth2/authorize?client_id=5", as: nil, page).text == "<!doctype html>")
            #expect(try await client.send("GET", "/favicon.ico", as: nil, [("accept", "image/*")]).status == 404)
            // Paths of the API, the files and the gateway never answer with the page, nor does a write.
            for path in [
                "/api/v10/x", "/api", "/avatars/5", "/attachments/1/2/x", "/gateway", "/assets/gone-1.js", "/assets/",
            ] {
                let answer = try await client.send("GET", path, as: nil, page)
                #expect(answer.status == 404, "\(path)")
                #expect(answer["content-type"] == "application/json")
            }
            #expect(try await client.send("POST", "/login", as: nil, page).status == 404)
        }
    }

    @Test func filesAreServedInTheFormThatTheClientTakes() async throws {
        try await Self.run { client in
            for (accepted, coding, text) in [
                ("gzip, deflate, br, zstd", "br", "page in br"), ("gzip;q=1.0, br;q=0", "gzip", "page in gzip"),
                ("GZIP", "gzip", "page in gzip"), ("identity", nil, "<!doctype html>"), ("brr", nil, "<!doctype html>"),
            ] as [(String, String?, String)] {
                let answer = try await client.send("GET", "/", as: nil, [("accept-encoding", accepted)])
                #expect(answer.text == text)
                #expect(answer["content-encoding"] == coding)
                #expect(answer["vary"] == "Accept-Encoding")
                let tag = try #require(answer["etag"])
                let again = try await client.send(
                    "GET", "/", as: nil, [("accept-encoding", accepted), ("if-none-match", "W/\(tag)")])
                #expect((again.status, again.body.count, again["etag"]) == (304, 0, tag))
                #expect(again["content-length"] == nil)
            }
            let script = try await client.send(
                "GET", "/assets/main-4F2A.js", as: nil, [("accept-encoding", "br, gzip")])
            #expect((script.text, script["content-encoding"]) == ("script in gzip", "gzip"))
            #expect(script["cache-control"] == "public, max-age=31536000, immutable")
            #expect(script["content-type"] == "text/javascript; charset=utf-8")
            let types = [
                "/sw.js": "text/javascript; charset=utf-8", "/manifest.webmanifest": "application/manifest+json",
                "/icon.svg": "image/svg+xml", "/assets/text-9C.woff2": "font/woff2",
                "/assets/odd.gz": "application/gzip",
            ]
            for (path, type) in types {
                let answer = try await client.send("GET", path, as: nil)
                #expect((answer.status, answer["content-type"]) == (200, type))
                #expect(answer["vary"] == nil)
                let head = try await client.send("HEAD", path, as: nil)
                #expect((head.status, head.body.count) == (200, 0))
                #expect(head["content-length"] == String(answer.body.count))
            }
            #expect(try await client.send("GET", "/.cache", as: nil).status == 404)
        }
    }

    @Test func nothingForeignRunsInThePage() async throws {
        try await Self.run { client in
            let answer = try await client.send("GET", "/", as: nil)
            let policy = try #require(answer["content-security-policy"])
            #expect(!policy.contains("unsafe"))
            #expect(policy.contains("default-src 'none'; script-src 'self';"))
            #expect(
                policy.contains("connect-src 'self' https://chat.example wss://chat.example http://127.0.0.1:17402;"))
            #expect(policy.contains("require-trusted-types-for 'script'"))
            #expect(answer["x-content-type-options"] == "nosniff")
            #expect(answer["referrer-policy"] == "same-origin")
            #expect(answer["cross-origin-opener-policy"] == "same-origin")
            #expect(answer["permissions-policy"]?.contains("microphone=(self)") == true)
        }
    }

    @Test func onlyThePageOfAClientWithWebAssemblyMayCompileIt() async throws {
        try await Self.run(["index.html": "", "sw.js": "", "assets/rnnoise-7A.wasm": ""]) { client in
            for path in ["/", "/index.html", "/channels/@me"] {
                let policy = try #require(try await client.send("GET", path, as: nil)["content-security-policy"])
                #expect(policy.contains("; script-src 'self' 'wasm-unsafe-eval';"))
            }
            let worker = try #require(try await client.send("GET", "/sw.js", as: nil)["content-security-policy"])
            #expect(worker.contains("; script-src 'self';"))
        }
    }

    @Test func aServerWithoutClientSaysSo() async throws {
        try await Self.run([:]) { client in
            for path in ["/", "/invite/abc"] {
                let answer = try await client.send("GET", path, as: nil)
                #expect(answer.status == 200)
                #expect(answer["content-type"] == "text/plain; charset=utf-8")
                #expect(answer.text.contains("no web client"))
            }
            #expect(try await client.send("GET", "/assets/main.js", as: nil).status == 404)
        }
    }

    @Test func whatIsNoBuildIsRefused() throws {
        let empty = try Self.build(["main.js": ""])
        #expect(throws: WebClientError.self) { try WebClient.read(empty.path, publicOrigin: "http://a") }
        var many = ["index.html": ""]
        for number in 0...WebClient.fileLimit { many["\(number)"] = "" }
        let crowded = try Self.build(many)
        #expect(throws: WebClientError.self) { try WebClient.read(crowded.path, publicOrigin: "http://a") }
        let large = try Self.build(["index.html": ""])
        #expect(FileManager.default.createFile(atPath: large.path + "/film", contents: nil))
        // A hole: it takes no room on the disk.
        #expect(truncate(large.path + "/film", off_t(WebClient.byteLimit + 1)) == 0)
        #expect(throws: WebClientError.self) { try WebClient.read(large.path, publicOrigin: "http://a") }
    }
}
