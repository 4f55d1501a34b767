import FluxCore
import FluxFuzzing
import Testing

@testable import FluxPlugins

@Suite(.timeLimit(FuzzBudget.timeLimit))
struct PluginSettingsTests {
    let fields: [PluginSetting]
    let valid: JSON = [
        "text": "", "count": 9, "loud": true, "mode": "a",
        "menus": [["channel": "1", "emoji": "party:2", "roles": ["3"]]],
    ]

    init() throws { fields = try ManifestTests.code(ManifestTests.full).manifest.settings }

    @Test func defaultsFillWhatIsMissing() {
        let settings = PluginSettings(["former": 1, "mode": "", "count": nil], fields: fields)
        #expect(settings.errors.isEmpty)
        #expect(settings.values == ["text": "007", "count": 3, "loud": false, "menus": []])
    }

    @Test func everyIdIsAReference() {
        let settings = PluginSettings(valid, fields: fields)
        #expect(settings.values == valid)
        #expect(settings.references.map(\.target) == [.channel([.text, .news]), .emoji, .role])
        #expect(settings.references.last?.path == ["settings", "menus", "0", "roles", "0"])
    }

    @Test func wrongValuesAreNamedAndReplaced() {
        let given: JSON = [
            "text": "too long", "count": 0, "loud": 1, "mode": "b",
            "menus": [["emoji": "x", "roles": ["1", "x", "3"]]],
        ]
        let settings = PluginSettings(given, fields: fields)
        #expect(
            settings.errors.entries.map { $0.path.dropFirst().joined(separator: ".") } == [
                "text", "count", "loud", "mode", "menus.0.channel", "menus.0.emoji", "menus.0.roles", "menus.0.roles.1",
            ])
        #expect(settings.values["count"] == 3)
    }

    @Test func defaultsCountTowardsTheSize() throws {
        let field = "{key: b, type: text, label: B, default: \(String(repeating: "x", count: 2000))}"
        let yaml =
            ManifestTests.head + "settings: [{key: a, type: list, label: A, max_items: 1000, fields: [\(field)]}]"
        let rows = JSON.array(Array(repeating: [:], count: 1000))
        let settings = PluginSettings(["a": rows], fields: try ManifestTests.code(yaml).manifest.settings)
        #expect(settings.errors.entries.map(\.code) == ["MAX_SIZE_EXCEEDED"])
    }

    @Test func checkedValuesStayAsTheyAre() async {
        var random = FuzzGenerator(seed: 2)
        for await _ in GivingWay(0..<FuzzBudget.inputs / 5) {
            let first = PluginSettings(random.mutate(valid), fields: fields)
            let second = PluginSettings(first.values, fields: fields)
            #expect(second.values == first.values)
            #expect(second.references.map(\.id) == first.references.map(\.id))
            #expect(second.errors.entries.allSatisfy { $0.code == "BASE_TYPE_REQUIRED" && !first.errors.isEmpty })
        }
    }
}
