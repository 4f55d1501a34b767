import FluxCore
import FluxFuzzing
import Foundation
import Testing

@testable import FluxPlugins

@Suite(.timeLimit(FuzzBudget.timeLimit)) struct PluginSharingTests {
    @Test func versionsAreInOrder() {
        let order = [
            "0.9", "1.0.0-alpha", "1.0.0-beta.2", "1.0.0-beta.11", "1.0rc1", "1", "v1.0.1", "1.9", "1.10", "2026-9-30",
            "2026-10-01", "99999999999999999999999",
        ]
        for (left, one) in order.enumerated() {
            for (right, other) in order.enumerated() {
                #expect(PluginVersion.isOlder(one, than: other) == (left < right), "\(one) \(other)")
            }
        }
        for other in ["1", "V1.0.0", "1.00+build.5", "latest"] {
            #expect(!PluginVersion.isOlder("1.0", than: other) && !PluginVersion.isOlder(other, than: "1.0"))
        }
    }

    @Test(arguments: [
        ("{key: a, type: text, label: A, required: true}", "{}", true),
        ("{key: a, type: text, label: A, required: true, default: b}", "{}", false),
        ("{key: a, type: number, label: A, required: true}", #"{"a": "text"}"#, true),
        ("{key: a, type: number, label: A}", #"{"a": "text"}"#, false),
        ("{key: a, type: list, label: A, fields: [{key: b, type: text, label: B, required: true}]}", "{}", false),
        (
            "{key: a, type: list, label: A, fields: [{key: b, type: text, label: B, required: true}]}", #"{"a": [{}]}"#,
            true
        ),
    ])
    func onlyAMissingRequiredValueStopsAnUpdate(setting: String, stored: String, lacks: Bool) throws {
        let manifest = try PluginManifest(
            yaml: "{api: 1, id: ab, name: A, version: 1, description: A, settings: [\(setting)]}")
        #expect(manifest.lacksSettings(in: try JSON.parse(Array(stored.utf8))) == lacks)
    }

    /// Each has `a/plugin.yaml` and `a/main.lua`, which hold their own names.
    @Test(arguments: [
        """
        UEsDBBQAAAAIAEQkJV44qDCnDQAAAAsAAAANAAAAYS9wbHVnaW4ueWFtbCvIKU3PzNOrTMzNAQBQSwMEFAAAAAgARCQlXtiMKWMK\
        AAAACAAAAAoAAABhL21haW4ubHVhy03MzNPLKU0EAFBLAQIUAxQAAAAIAEQkJV44qDCnDQAAAAsAAAANAAAAAAAAAAAAAACAAQAA\
        AABhL3BsdWdpbi55YW1sUEsBAhQDFAAAAAgARCQlXtiMKWMKAAAACAAAAAoAAAAAAAAAAAAAAIABOAAAAGEvbWFpbi5sdWFQSwUG\
        AAAAAAIAAgBzAAAAagAAAAAA
        """,
        """
        H4sIAMFyPGsC/+3TQQoCMQyF4RzFE9iUlnqerERoB1G78PZWNzKzcZUizP9tErLJ4vEsXGs/X5bj01oVHzqUnD9z2E7VmL77+x41\
        5SgHlQn6/WG38V72yT99/DMLzUb+tZvfj9/913X/9VQ00f8Z/NMHAAAAAAAAAAAAAACApxfJuGt1ACgAAA==
        """,
    ])
    func aMutatedArchiveIsReadOrRefused(base64: String) throws {
        let archive = Array(try #require(Data(base64Encoded: base64)))
        #expect(try PluginArchive.files(in: archive) == ["plugin.yaml": "plugin.yaml", "main.lua": "main.lua"])
        var random = FuzzGenerator(seed: 1)
        for _ in 0..<FuzzBudget.inputs / 25 {
            let files = try? PluginArchive.files(in: random.mutate(archive, alphabet: [0, 1, 8, 0x2F, 0x7F, 0xFF]))
            // A changed name has no checksum, but changed content does.
            #expect(files?.values.allSatisfy(["plugin.yaml", "main.lua", ""].contains) != false)
        }
    }
}
