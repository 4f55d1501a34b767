import FluxCommands
import Foundation
import Logging
import Testing

@testable import FluxCLI
@testable import FluxConfiguration

@Suite("Settings are read as people write and save them")
struct TypedSettingsTests {
    private let loading = ConfigurationLoaderTests()

    private func read(_ yaml: String) throws -> NodeConfiguration { try loading.load(yaml).configuration }

    @Test("Every usual way to write an address")
    func addresses() throws {
        let everywhere = Endpoint(host: "::", port: 8080)
        for text in [
            "[::]:8080", "[::]:8080   # all", "\"[::]:8080\"", "'[::]:8080'", "“[::]:8080”", "\u{A0}[::]:8080\u{A0}",
        ] {
            #expect(try read("listen: \(text)\nloops: 2\n").listen == everywhere, "\(text)")
        }
        #expect(try read("{listen: [::]:8080, loops: 2}").listen == everywhere)
        for text in ["*:8080", "'*:8080'", " *:8080 # all"] {
            #expect(try read("listen: \(text)").listen == Endpoint(host: "0.0.0.0", port: 8080), "\(text)")
        }
        #expect(
            try read("trusted_proxies: [::1, fd00::/8, 10.0.0.0/8]").trustedProxies == [
                "::1", "fd00::/8", "10.0.0.0/8",
            ])
        #expect(try read("trusted_proxies: ::1, fd00::/8").trustedProxies == ["::1", "fd00::/8"])
        #expect(try read("trusted_proxies: [\n  ::1,\n  fe80::\n]").trustedProxies == ["::1", "fe80::"])
        #expect(try read("trusted_proxies:\n  - ::1\n  - “10.0.0.0/8”").trustedProxies == ["::1", "10.0.0.0/8"])
    }

    @Test("Addresses of pages as browsers send them")
    func origins() throws {
        for (text, origin) in [
            (">\n  https://chat.example.org", "https://chat.example.org"),
            ("HTTPS://Chat.Example.org:443/", "https://chat.example.org"), ("http://[::1]:80", "http://[::1]"),
            ("https://chat.example.org:8443", "https://chat.example.org:8443"), ("http://[::1]", "http://[::1]"),
            ("“https://chat.example.org\u{200B}”", "https://chat.example.org"),
        ] {
            #expect(try read("public_url: \(text)\n").publicURL == origin, "\(text)")
        }
        for text in ["https://bücher.example", "https://a:0", "https://a:x", "https://a/b", "https://"] {
            #expect(try loading.problems("public_url: \(text)").count == 1, "\(text)")
        }
    }

    @Test("Words, sizes and times")
    func words() throws {
        let read = try self.read(
            """
            limits: {attachment_size: 30MB, replay_bytes: 2 m, session_resume: 2min, http_idle: 1h30m, replay_memory: 1Gi}
            logging: {level: INFO, format: Json}
            rate_limits: {enabled: 0, search: 3 / 1m}
            """)
        #expect(read.limits.attachmentBytes == 30 << 20)
        #expect(read.limits.replayBytes == 2 << 20)
        #expect(read.limits.replayMemory == .bytes(1 << 30))
        #expect(read.limits.sessionResume == .seconds(120))
        #expect(read.limits.httpIdle == .seconds(5_400))
        #expect(read.logging.level == .info)
        #expect(read.logging.format == .json)
        #expect(!read.rateLimits.enabled)
        #expect(read.rateLimits[.search] == RateWindow.Rule(tokens: 3, seconds: 60))
        #expect(try self.read("logging: {level: WARN}").logging.level == .warning)
        for time in ["90", "1M", "1h30", "h", "1 hour and a half", "-5s", "99999999999999d"] {
            #expect(TimeText.parse(time) == nil)
        }
    }

    @Test("~ is the home directory at the beginning of a path, and nothing where it stands alone")
    func home() throws {
        let home = URL(fileURLWithPath: "~/flux").path
        #expect(home.hasSuffix("/flux") && !home.contains("~"))
        #expect(try read("data_dir: ~/flux").dataDirectory == home)
        #expect(try loading.load(nil, ["FLUX_STORAGE_DIRECTORY": "~/flux"]).configuration.storage.directory == home)
        let alone = try loading.load("data_dir: ~\npublic_url: ~\n")
        #expect(alone.configuration == NodeConfiguration())
        #expect(alone.warnings.count == 1)
        #expect(alone.warnings.first?.contains("data_dir: ~ alone means null") == true)
    }

    @Test("An empty variable is not set; quotes and line ends that programs leave in one do not count")
    func environment() throws {
        let yaml = "listen: 10.0.0.1:1\nname: a\n"
        let read = try loading.load(
            yaml,
            [
                "FLUX_LISTEN": "", "FLUX_NAME": " ", "FLUX_PUBLIC_URL": "\"https://chat.example\"\r",
                "FLUX_DATABASE_URL": "'postgres://db/flux' ",
            ]
        ).configuration
        #expect(read.listen == Endpoint(host: "10.0.0.1", port: 1))
        #expect(read.name == "a")
        #expect(read.publicURL == "https://chat.example")
        #expect(read.database.url?.exposed == "postgres://db/flux")
        #expect(try ConfigurationOptions.parse([]).file(["FLUX_CONFIG": ""]) == nil)
    }

    @Test("Files of every editor and system", arguments: ["\n", "\r\n", "\r"])
    func encodings(_ lineEnd: String) throws {
        let text = ["# für alle", "listen:\u{A0}127.0.0.1:1 ", "limits:", "\u{A0} message_length: 100\t", ""]
            .joined(separator: lineEnd)
        let little = text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
        let big = text.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
        let file = try ConfigurationLoaderTests.TemporaryFile("")
        for bytes in [
            Array(text.utf8), [0xEF, 0xBB, 0xBF] + Array(text.utf8), [0xFF, 0xFE] + little, [0xFE, 0xFF] + big,
        ] {
            try Data(bytes).write(to: URL(fileURLWithPath: file.path))
            let read = try ConfigurationLoader(file: file.path, environment: [:]).load().configuration
            #expect(read.listen.port == 1)
            #expect(read.limits.messageLength == 100)
        }
        let latin = Array("name: a\n# f\u{FC}r\n".unicodeScalars.map { UInt8($0.value) })
        for (bytes, line) in [(latin, 2), (little, 1), (big, 1), ([0x61, 0], 1)] {
            try Data(bytes).write(to: URL(fileURLWithPath: file.path))
            #expect(throws: TextFile.Failure(reason: "line \(line) is not UTF-8 text; save the file as UTF-8")) {
                try TextFile.read(file.path)
            }
        }
    }

    @Test(
        "What is ambiguous or wrong is refused with its line and what to do",
        arguments: [
            ("limits:\n\tmessage_length: 100\n", 2, "tab"), ("listen: ::1:8080", 1, "in brackets"),
            ("listen: 8080", 1, "the host is missing"), ("listen: http://127.0.0.1:8080", 1, "only host:port"),
            ("public_url: chat.example.org", 1, "begin with https://"),
            ("name: a\nstorage:\n  s3: {endpoint: s3.example.org}", 3, "begin with https://"),
            ("storage:\n  s3:\n    endpoint: https://s3.example.org\n    bucket: b\n", 3, "storage.kind: s3"),
            ("limits: {attachment_size: 1.5GB}", 1, "whole number"),
            ("logging.level: debug\nlogging: {level: error}", 2, "duplicate key"),
            ("storage: {kind: s3, s3: {endpoint: 'https://s3.example/bucket'}}", 1, "no path"),
            ("data_dir: $HOME/flux", 1, "variables are not expanded"),
            ("database:\n  url: ${DATABASE_URL}", 2, "set FLUX_DATABASE_URL"),
            ("cluster_advertise: '*:7400'", 1, "cannot connect to a wildcard address"),
        ])
    func refusals(_ yaml: String, _ line: Int, _ reason: String) throws {
        let problems = try loading.problems(yaml)
        #expect(problems.first?.hasPrefix("FILE:\(line): ") == true, "\(problems)")
        #expect(problems.first?.contains(reason) == true, "\(problems)")
    }

    @Test("Whoever says that files go to a directory may have a store in the configuration")
    func directoryBesideStore() throws {
        let yaml = "storage:\n  kind: directory\n  s3: {endpoint: https://s3.example.org, bucket: b}\n"
        #expect(try read(yaml).storage.kind == .directory)
        #expect(throws: Never.self) { try loading.load(nil, ["FLUX_STORAGE_S3_ACCESS_KEY": "a"]) }
    }

    @Test(
        "No secret is shown, wherever it was put",
        arguments: [
            "database:\n  url: postgres://flux:gehe%im@127.0.0.1:5432/flux",
            "database:\n  url: postgres://flux:gehe@im@db/flux",
            "database:\n  url: postgres://flux:gehe/im@db/flux",
            "database:\n  url_file: postgres://flux:geheim@db/flux",
            "database: postgres://flux:geheim@db/flux", "database:\n  postgres://flux:geheim@db/flux: x",
            "public_url: https://admin:geheim@chat.example", "listen: http://admin:geheim@127.0.0.1:1",
            "storage:\n  kind: s3\n  s3: {endpoint: 'https://gehe:im@s3.example'}",
            "storage:\n  s3: {endpoint: 'https://a:gehe/im@s3.example'}",
            "storage:\n  s3: {endpoint: 'a:geheim@s3.example', secret_key:geheim}",
            "storage:\n  s3:\n    secret_key_file: geheim",
            "storage:\n  s3:\n    secret_key: [geheim]", "database:\n  url: \"postgres://flux:geheim@db/flux",
        ])
    func secrets(_ yaml: String) throws {
        for problem in try loading.problems(yaml) { #expect(!problem.contains("gehe"), "\(problem)") }
    }

    @Test("Passwords in addresses are masked in whatever is written")
    func masked() throws {
        for (text, shown) in [
            ("at postgres://flux:ge/h@eim@db:5/flux, see", "at postgres://***@db:5/flux, see"),
            ("https://a:b@c/d and https://e/@f", "https://***@c/d and https://e/@f"),
            ("me@example.org ://", "me@example.org ://"),
        ] {
            #expect(text.withoutCredentials == shown)
            #expect(CommandFailure(.failure, text).message == shown)
        }
        for format in [NodeConfiguration.LogSettings.Format.text, .json] {
            let pipe = Pipe()
            var settings = NodeConfiguration.LogSettings()
            settings.format = format
            let logger = Logger(label: "test") { label in
                FluxLogHandler(
                    label: label, settings: settings,
                    sink: LogSink(descriptor: pipe.fileHandleForWriting.fileDescriptor))
            }
            logger.error("no way to postgres://u:geheim@db/x", metadata: ["url": "postgres://u:geheim@db/x"])
            let line = String(decoding: pipe.fileHandleForReading.availableData, as: UTF8.self)
            #expect(line.contains("postgres://***@db/x"))
            #expect(!line.contains("geheim"))
        }
    }
}
