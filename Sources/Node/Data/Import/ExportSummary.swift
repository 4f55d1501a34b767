import FluxConfiguration
import FluxCore
import Foundation

/// The first pass of an import. It reads every file, names the broken parts and writes nothing.
struct ExportSummary {
    let folder: ExportFolder
    let report: MoveReport
    let now: Timestamp
    private var guilds: [GuildID: ExportedGuild] = [:]
    private var newest: [ChannelID: Timestamp] = [:]

    init(_ folder: ExportFolder, report: MoveReport, now: Timestamp) {
        self.folder = folder
        self.report = report
        self.now = now
    }

    /// Returns the guilds of the export, by id.
    mutating func run() throws -> [ExportedGuild] {
        for (index, file) in folder.files.enumerated() {
            do {
                try read(file, number: index + 1)
            } catch let unusable as ExportFolder.Unusable {
                report.problem(folder.name(of: file), "file skipped: \(unusable.reason)")
            }
        }
        for place in Set(folder.files.map(ExportFolder.folder)).sorted() {
            let file = "\(place)/\(ExportFormat.layoutFile)"
            if FileManager.default.fileExists(atPath: file) { try readLayout(file) }
        }
        for (id, survey) in guilds {
            if let reason = survey.layout.settle(report) { throw CommandFailure(.failure, "guild \(id): \(reason)") }
        }
        return guilds.sorted { $0.key < $1.key }.map(\.value)
    }

    private mutating func read(_ file: String, number: Int) throws {
        let source = try folder.source(of: file)
        var scanner = ExportScanner(source)
        guard let head = try scanner.readHead() else {
            let start = try source(0..<64)
            // A Lottie sticker among the media.
            if start.starts(with: #"{"v":""#.utf8) { return }
            throw ExportFolder.Unusable(reason: Self.advice(on: start, line: scanner.place.line))
        }
        let exportedAt = head.moment("exportedAt") ?? Timestamp(microseconds: 0)
        let (survey, channel) = try add(head, of: file, exportedAt: exportedAt)
        let name = folder.name(of: file)
        while let item = try scanner.next() {
            report.progress("reading file \(number) of \(folder.files.count): \(survey.messageCount) messages")
            switch item {
            case .broken(let lines):
                report.problem(
                    "\(name):\(lines.lowerBound)", "skipped: invalid JSON, up to line \(lines.upperBound)",
                    kind: "skipped: invalid JSON")
            case .cutOff(let line):
                report.problem("\(name):\(line)", "skipped: the file is truncated or invalid from here on")
            case .message(let json, let start, let isRepaired):
                do throws(APIError) {
                    let message = try ExportedMessage(json, file: file, line: start.line, now: now)
                    survey.add(message, from: start, to: scanner.place.offset, in: channel, exportedAt: exportedAt)
                    if isRepaired { report.problem("\(name):\(start.line)", "characters replaced: NUL, or not UTF-8") }
                } catch {
                    report.problem("\(name):\(start.line)", "message skipped: \(error.fieldsAndReasons)")
                }
            }
        }
    }

    private mutating func add(_ head: JSON, of file: String, exportedAt: Timestamp) throws -> (ExportedGuild, ChannelID)
    {
        let (guild, channel) = (head["guild"] ?? .null, head["channel"] ?? .null)
        guard channel["type"]?.stringValue?.hasPrefix("Direct") != true else {
            throw ExportFolder.Unusable(reason: "direct messages belong to no guild")
        }
        guard let guildID = guild["id"]?.snowflakeValue, let id = channel["id"]?.snowflakeValue else {
            throw ExportFolder.Unusable(reason: "guild.id or channel.id is missing, or not a snowflake")
        }
        let survey =
            guilds[guildID] ?? ExportedGuild(GuildLayout(id: guildID, name: guild.label("name") ?? "\(guildID)"))
        guilds[guildID] = survey
        if survey.layout.guild.icon.map(ExportFolder.isOnWeb) ?? true {
            (survey.layout.guild.icon, survey.layoutFile) = (guild["iconUrl"]?.stringValue, file)
        }
        if survey.layout.channels[id] == nil || exportedAt >= newest[id, default: exportedAt] {
            survey.layout.add(channel, id: id)
            newest[id] = exportedAt
        }
        return (survey, id)
    }

    /// A broken layout stops the import: without it, every channel would be private and no role would have rights.
    private func readLayout(_ file: String) throws(CommandFailure) {
        let bytes = try? folder.media(ExportFormat.layoutFile, from: file)
        guard let json = bytes.flatMap(JSONRepair.parse),
            let survey = json["id"]?.snowflakeValue.flatMap({ guilds[$0] })
        else { throw CommandFailure(.failure, "\(file): not JSON, or not from the guild in this folder; export again") }
        do { try survey.layout.apply(json) } catch {
            throw CommandFailure(.failure, "\(file): \(error.fieldsAndReasons)")
        }
        survey.layoutFile = file
        for person in json.elements("people") { survey.add(person: person, in: file) }
        for emoji in json.elements("emojis") { survey.add(emoji: emoji, in: file) }
        survey.stickers = json.elements("stickers")
        survey.events = json.elements("guild_scheduled_events")
        survey.rules = json.elements("auto_moderation_rules")
        survey.safety = json["safety"].map(GuildSafety.init(json:)) ?? survey.safety
        for entry in json.elements("time_outs") {
            guard let id = entry["user_id"]?.snowflakeValue else { continue }
            survey.people[id]?.author.rights.timedOutUntil = entry.moment("until")
        }
        let bans = json.elements("bans")
        for ban in bans.prefix(ExportedGuild.banLimit) where !survey.add(ban: ban, of: ban["user"] ?? .null) {
            report.problem(folder.name(of: file), "ban skipped: user.id is missing, or not a snowflake")
        }
        if bans.count > ExportedGuild.banLimit {
            report.problem(folder.name(of: file), "bans left out: a guild has at most \(ExportedGuild.banLimit)")
        }
        try readPlugins("\(ExportFolder.folder(of: file))/\(ExportFormat.pluginsFile)", into: survey)
    }

    private func readPlugins(_ file: String, into survey: ExportedGuild) throws(CommandFailure) {
        guard FileManager.default.fileExists(atPath: file) else { return }
        var plugins = PluginImport(into: survey.layout.guild.id)
        do {
            plugins.read(try folder.bytes(at: file, limit: ExportFolder.fileLimit)) { line, reason in
                report.problem("\(folder.name(of: file)):\(line)", "plugin's record skipped: \(reason)")
            }
        } catch {
            throw CommandFailure(.failure, "\(file): \(error.reason); move it away to import without plugins")
        }
        survey.plugins = plugins
    }

    /// Tells by a file's first bytes how to get one that can be read.
    private static func advice(on start: [UInt8], line: Int) -> String {
        if start.starts(with: "PK".utf8) { return "a ZIP archive; import it by itself, or unpack it first" }
        if start.isEmpty { return "it is empty; export or download it again" }
        if start.starts(with: [0x1F, 0x8B]) { return "a gzip archive; unpack it first" }
        if start.prefix(4).contains(0) { return "not UTF-8; save it as UTF-8" }
        return switch start.first(where: { $0 > 0x20 && $0 < 0x80 }).map(Unicode.Scalar.init) {
        case "{": "no list of messages was found up to line \(line); it is invalid, or not from DiscordChatExporter"
        case "[": "not from DiscordChatExporter; Discord's own data package contains only one person's messages"
        default: "not JSON; export with --format Json"
        }
    }
}
