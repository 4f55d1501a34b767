import FluxCore
import FluxStore

extension GuildPluginStore {
    /// Seals the secrets that stand among the settings as texts, as after an update that has made a text setting secret.
    func sealTexts(of codes: [String: PluginCode]) async throws {
        for manifest in codes.values.map(\.manifest) where !manifest.secretKeys.isEmpty {
            let pattern = #""(\#(manifest.secretKeys.joined(separator: "|")))": *""#
            for row in try await database.run(Statement(Self.withTexts, [.text(manifest.id), .text(pattern)])) {
                let (guild, settings) = try (row.id(0), JSON.parse(row.json(2)))
                let texts = manifest.secrets(in: settings)
                guard !texts.isEmpty else { continue }
                let marks = JSONObject(texts.keys.map { .init(key: $0, value: true) })
                let values: [SQLValue] = [
                    .id(guild), .text(manifest.id), .int(try row.int(1)),
                    .json(settings.overlaid(with: .object(marks)).encoded()),
                ]
                _ = try await commit(
                    [Statement(Self.mark, values)], then: SealedPluginValues(of: manifest.id, in: guild).set(texts),
                    with: nil)
            }
        }
    }

    private static let withTexts = PreparedQuery(
        "guildPlugins.withTexts",
        "SELECT guild_id, revision, settings FROM guild_plugins WHERE plugin_id = $1 AND settings::text ~ $2",
        [.text, .text])
    private static let mark = PreparedQuery(
        "guildPlugins.markSecrets",
        "UPDATE guild_plugins SET settings = $4 WHERE guild_id = $1 AND plugin_id = $2 AND revision = $3",
        [.int8, .text, .int8, .json])
}
