import FluxCore
import FluxStore

/// Checks the records of ``PluginExport``, and gathers the statements that store them for a new guild. Every plugin arrives off.
struct PluginImport {
    /// Bytes of a record: more than a request with settings may have.
    private static let recordLimit = 2 << 20
    private static let batchSize = 1_000

    private let guild: GuildID
    private(set) var ids: Set<String> = []
    private var plugins: [Statement] = []
    private var values = Batches()
    private var timers = Batches()

    /// Rows of texts, as the arrays of their columns.
    private struct Batches {
        private(set) var all: [[[String?]]] = []

        mutating func add(_ row: [String?]) {
            if all.last?[0].count ?? batchSize == batchSize { all.append(row.map { _ in [] }) }
            for (column, text) in row.enumerated() { all[all.count - 1][column].append(text) }
        }
    }

    init(into guild: GuildID) { self.guild = guild }

    /// They follow the guild's row and its authors. Of records with the same key, the first counts.
    var statements: [Statement] {
        plugins
            + [(Self.insertValues, values), (Self.insertTimers, timers)].flatMap { query, batches in
                batches.all.map { Statement(query, [.id(guild)] + $0.map(SQLValue.textArray)) }
            }
    }

    /// Takes one record a line, and reports each line that it skips.
    mutating func read(_ file: [UInt8], problem: (_ line: Int, _ reason: String) -> Void) {
        var (rest, number) = (file[JSON.start(of: file)...], 0)
        while !rest.isEmpty {
            let line = rest.prefix { $0 != UInt8(ascii: "\n") }
            (rest, number) = (rest.dropFirst(line.count + 1), number + 1)
            guard line.contains(where: { $0 > 0x20 }) else { continue }
            guard line.count <= Self.recordLimit, let record = try? JSON.parse(line, limits: PluginExport.limits) else {
                problem(number, "not JSON in UTF-8, or larger than \(Self.recordLimit >> 20) MiB")
                continue
            }
            do { try add(record) } catch { problem(number, error.fieldsAndReasons) }
        }
    }

    private mutating func add(_ record: JSON) throws(APIError) {
        var reader = BodyReader(record)
        func text(_ key: String, _ length: ClosedRange<Int>) -> String {
            let text = reader.require(key, reader.string(key, length: length)) ?? ""
            if text.utf8.contains(0) { refuse(key, "Must not contain NUL.") }
            return text
        }
        func refuse(_ key: String, _ message: String) {
            reader.refuse(key, code: "BASE_TYPE_INVALID", message: message)
        }
        func json(_ key: String) -> String? {
            record[key].flatMap { $0.isNull ? .none : String(decoding: $0.encoded(), as: UTF8.self) }
        }
        let (type, plugin) = (text("type", 1...32), text("plugin", 2...32))
        let user = reader.snowflake("user_id").value?.description ?? "0"
        if type != "plugin", !ids.contains(plugin) { refuse("plugin", "Its own record must come first.") }
        switch type {
        case "plugin":
            let settings = reader.require("settings", reader.object("settings"))
            let bot = reader.snowflake("bot_id").value
            try reader.finish()
            guard ids.insert(plugin).inserted else { return }
            plugins.append(
                Statement(Self.insertPlugin, [.id(guild), .text(plugin), .json(settings?.encoded()), .id(bot)]))
        case "value":
            let (key, value) = (text("key", 0...200), json("value"))
            if value == nil { refuse("value", "This field is required.") }
            try reader.finish()
            values.add([plugin, user, key, value, record["value"]?.doubleValue?.description])
        case "timer":
            let (name, key) = (text("name", 0...200), text("key", 0...200))
            let due = reader.require("due", reader.timestamp("due"))
            let every = reader.integer("every", in: 1...Int(Int32.max)).value
            try reader.finish()
            timers.add([plugin, user, name, key, due?.milliseconds.description, every?.description, json("data")])
        default:
            refuse("type", "Must be plugin, value or timer.")
            try reader.finish()
        }
    }

    // A bot keeps its id, so that its messages and threads stay its own. It gets a new one if anything else uses that account.
    private static let insertPlugin = PreparedQuery(
        "pluginImport.plugin",
        """
        WITH bot AS (
            INSERT INTO applications (id, owner_id, bot_public, name, created_at)
            SELECT id, id, false, username, created_at FROM users WHERE id = $4 AND is_bot
                AND NOT EXISTS (SELECT FROM members WHERE user_id = $4)
                AND ARRAY(SELECT guild_id FROM imported_authors WHERE user_id = $4) = ARRAY[$1]
            ON CONFLICT DO NOTHING RETURNING id)
        INSERT INTO guild_plugins (guild_id, plugin_id, settings, bot_id) VALUES ($1, $2, $3, (SELECT id FROM bot))
        """, [.int8, .text, .json, .int8])

    /// An account of this server may have been deleted since the export.
    private static let isKept =
        "NOT EXISTS (SELECT FROM users WHERE id = member::bigint AND is_deleted_person(is_bot, username))"

    private static let insertValues = PreparedQuery(
        "pluginImport.values",
        """
        INSERT INTO plugin_data (guild_id, plugin_id, user_id, key, value, number)
        SELECT $1, plugin, member::bigint, key, value::json, number::float8
        FROM unnest($2, $3, $4, $5, $6) AS new (plugin, member, key, value, number) WHERE \(isKept) ON CONFLICT DO NOTHING
        """, [.int8] + Array(repeating: .textArray, count: 5))

    private static let insertTimers = PreparedQuery(
        "pluginImport.timers",
        """
        INSERT INTO plugin_timers (guild_id, plugin_id, user_id, name, key, due, every, data)
        SELECT $1, plugin, member::bigint, name, key, to_timestamp(due::float8 / 1000), every::integer, data::json
        FROM unnest($2, $3, $4, $5, $6, $7, $8) AS new (plugin, member, name, key, due, every, data)
        WHERE \(isKept) ON CONFLICT DO NOTHING
        """, [.int8] + Array(repeating: .textArray, count: 7))
}
