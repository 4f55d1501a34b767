import FluxCore
import FluxFuzzing
import Foundation
import Testing

@testable import FluxPlugins

@Suite(.timeLimit(FuzzBudget.timeLimit))
struct ManifestTests {
    /// Five lines.
    static let head = "api: 1\nid: trial\nname: No\nversion: 1.10\ndescription: For a test.\n"
    static let full =
        head + """
            permissions: [VIEW_CHANNEL, SEND_MESSAGES]
            events: [MESSAGE_CREATE]
            hosts: [Example.com, "*.example.org"]
            commands:
              - name: warn
                description: Warns
                default_member_permissions: KICK_MEMBERS
                options:
                  - {name: where, description: Where, type: CHANNEL, channel_types: [forum], required: true}
            settings:
              - {key: text, type: text, label: Text, default: 007, max_length: 5}
              - {key: count, type: number, label: Count, min: 1, max: 9, default: 3}
              - {key: loud, type: switch, label: Loud}
              - {key: mode, type: choice, label: Mode, choices: [{value: a, label: A}]}
              - key: menus
                type: list
                label: Menus
                fields:
                  - {key: channel, type: channel, label: Channel, required: true}
                  - {key: emoji, type: emoji, label: Emoji, default: ⭐}
                  - {key: roles, type: list, of: role, label: Roles, max_items: 2}

            """

    static func code(_ yaml: String) throws(PluginProblem) -> PluginCode {
        try PluginCode(files: ["plugin.yaml": yaml, "main.lua": ""])
    }

    @Test func readsEveryKey() throws {
        let manifest = try Self.code(Self.full).manifest
        #expect([manifest.name, manifest.version] == ["No", "1.10"])
        #expect(manifest.permissions.names == ["VIEW_CHANNEL", "SEND_MESSAGES"])
        #expect(manifest.events == [.messageCreate])
        let command = try #require(manifest.commands.first).json
        #expect(command["default_member_permissions"] == "2")
        #expect(
            command.elements("options")[0].keeping(["type", "channel_types"]) == ["type": 7, "channel_types": [15]])
        let hosts = ["EXAMPLE.com", "a.b.example.org", "a.example.com", "example.org", "badexample.org"]
        #expect(hosts.map(manifest.allows) == [true, true, false, false, false])
    }

    @Test func waysToWriteItGiveTheSameManifest() throws {
        let (text, expected) = (Self.full, try Self.code(Self.full))
        for saved in ["\u{FEFF}" + text, text.replacing("\n", with: "\r\n"), text.replacing("\n", with: "\r")] {
            #expect(try Self.code(saved) == expected)
        }
        let variants = [
            "---\n\(text)...\n", text + "---\n", String(text.dropLast()), text.replacing("\n", with: "  # note\n\n"),
            text.replacing(": ", with: ":\t"), text.replacing("api: 1", with: "'api': \"1\""),
            text.replacing("true", with: "True"), text.replacing("[MESSAGE_CREATE]", with: "message_create"),
            text.replacing("[MESSAGE_CREATE]", with: "\n- MESSAGE_CREATE\n- MESSAGE_CREATE"),
            text.replacing("For a test.", with: ">\n  For a\n  test."),
            text.replacing("type: CHANNEL", with: "type: 7"),
            text.replacing("KICK_MEMBERS", with: "'2'"),
        ]
        for variant in variants { #expect(try Self.code(variant).manifest == expected.manifest, "\(variant)") }
    }

    static let mistakes: [(String, Int, String)] = [
        ("event: []", 6, "unknown key \"event\""), ("name: Twice", 6, "name is given twice"),
        ("events:\n\t- MESSAGE_CREATE", 7, "tab"), ("events:\n  - TYPING_START", 7, "choose from"),
        ("permissions: [ADMINISTRATOR]", 6, "cannot be"), ("hosts: [https://example.com]", 6, "without scheme"),
        ("hosts:\n  - *.example.com", 7, "quotes"), ("hosts: [\"*example.com\"]", 6, "like example.com"),
        ("\nhosts: \u{1}", 7, "control characters"), ("\nhosts: \0", 7, "UTF-8"), ("hosts: \"\\0\"", 6, "NUL"),
        ("---\napi: 1", 7, "one YAML document"), ("hosts: !help", 6, "quotes"), ("? [a]\n: b", 6, "a key must be"),
        ("a: &a [x, x]\nb: &b [*a, *a]\n? *b\n: c", 7, "aliases"), ("a: &a [*a]", 6, "aliases"),
        ("commands:\n  - description: D\n    name: Two Words", 8, "lower-case"),
        ("commands:\n  - name: a", 7, "description: This field is required"),
        ("commands:\n  - name: a\n    option: []", 8, "unknown key"),
        ("settings:\n  - {key: a, type: colour, label: A}", 7, "choose from"),
        ("settings:\n  - {key: a, type: list, label: A}", 7, "either"),
        ("settings:\n  - {key: a, type: text, label: A, min: 1}", 7, "unknown key"),
        ("settings:\n  - {key: a, type: number, label: A, min: 2, max: 1}", 7, "from 2"),
        ("settings:\n  - {key: a, type: number, label: A, max: 1,\n     default: 2}", 8, "at most 1"),
        ("settings:\n  - {key: a, type: role, label: A, default: 5}", 7, "cannot name"),
        ("settings:\n  - {key: a, type: role, label: A}\n  - {key: a, type: role, label: B}", 8, "repeats"),
    ]

    @Test(arguments: mistakes)
    func aMistakeHasItsLine(text: String, line: Int, message: String) {
        let problem = #expect(throws: PluginProblem.self) { try Self.code(Self.head + text) }
        #expect(problem?.description.hasPrefix("plugin.yaml:\(line): ") == true, "\(problem.debugDescription)")
        #expect(problem?.message.contains(message) == true, "\(problem.debugDescription)")
    }

    @Test func sizeAndDepthAreLimited() {
        for piece in ["[", "{a: ", "- ", "? "] {
            let text = Self.head + "hosts:\n  " + String(repeating: piece, count: 15_000)
            let problem = #expect(throws: PluginProblem.self) { try Self.code(text) }
            #expect(problem?.line == 7)
        }
        let refused: [[String: String]] = [
            ["plugin.yaml": ""], ["plugin.yaml": Self.head + String(repeating: "#", count: 64_000)], ["../a.lua": ""],
            ["a.txt": ""], ["main.lua": String(repeating: " ", count: PluginCode.byteLimit)],
            Dictionary(uniqueKeysWithValues: (0..<31).map { ("\($0).lua", "") }),
        ]
        for files in refused {
            #expect(throws: PluginProblem.self) {
                try PluginCode(files: ["plugin.yaml": Self.head, "main.lua": ""].merging(files) { $1 })
            }
        }
    }

    @Test func aDamagedManifestIsUsableOrRefusedWithALine() async {
        var random = FuzzGenerator(seed: 1)
        var accepted = 0
        for await _ in GivingWay(0..<FuzzBudget.inputs / 10) {
            let text = random.mutate(Self.full, alphabet: "\n\r\t :-[]{},#&*!|>'\"%?~0")
            do {
                let code = try Self.code(text)
                #expect((try? PluginCode(files: code.files)) == code, "\(text)")
                let errors = PluginSettings([:], fields: code.manifest.settings).errors.entries
                #expect(errors.allSatisfy { $0.code == "BASE_TYPE_REQUIRED" }, "\(text)")
                accepted += 1
            } catch {
                #expect((1...text.count(where: \.isNewline) + 2).contains(error.line ?? 0), "\(error): \(text)")
            }
        }
        #expect(accepted > 0)
    }

    @Test func everyPermissionHasAName() {
        #expect(Permissions(Permissions.named.map(\.value)) == .all)
    }

    @Test func theBinaryHasEveryFileOfTheBundledPlugins() throws {
        let root = URL(fileURLWithPath: #filePath + "/../../../plugins").standardized.path
        var folders: [String: [String: String]] = [:]
        for path in try FileManager.default.subpathsOfDirectory(atPath: root) {
            let parts = path.split(separator: "/").map(String.init)
            guard parts.count == 2, path.hasSuffix(".lua") || path.hasSuffix(".yaml") else { continue }
            folders[parts[0], default: [:]][parts[1]] = try String(contentsOfFile: "\(root)/\(path)", encoding: .utf8)
        }
        #expect(BundledPlugins.all.map(\.manifest.id) == folders.keys.sorted())
        for (id, files) in folders {
            #expect(try PluginCode(files: files).digest == BundledPlugins.all.first { $0.manifest.id == id }?.digest)
        }
    }
}
