import FluxConfiguration
import FluxCore
import Foundation

/// Converts Slack's export into files of the exporter's format and a layout file, one day at a time.
final class SlackExport {
    /// Bytes of a list of users or channels, and of one channel's day.
    static let fileLimit = 256 << 20
    /// Overwrites of a private channel. One with more members gets a role.
    private static let overwriteLimit = 50

    private let folder: ExportFolder
    private let top: String
    private let name: String
    private let report: MoveReport
    private var channels: [JSON] = []
    private var roles: [JSON] = []
    private var memberRoles: [String: [JSON]] = [:]
    private var threads: Set<ChannelID> = []
    private var files: SlackMedia.Files = [:]

    /// Nil unless the folder holds an export of Slack.
    /// - Parameter path: names the guild, because the export does not.
    init?(_ folder: ExportFolder, named path: String, report: MoveReport) {
        let all = Set(folder.files)
        let tops = folder.files.filter { $0.hasSuffix("/channels.json") }.map(ExportFolder.folder)
            .filter { all.contains($0 + "/users.json") || all.contains($0 + "/org_users.json") }
        guard let top = tops.min(by: { $0.count < $1.count }) else { return nil }
        (self.folder, self.top, self.report) = (folder, top, report)
        let file = URL(fileURLWithPath: path).standardized.lastPathComponent.replacing(/(?i)\.zip$/, with: "")
        name = file.split(separator: " Slack export").first.map { String($0.prefix(100)) } ?? "Slack"
    }

    /// Returns the files that the messages name.
    func convert(into out: ScratchFolder) throws -> SlackMedia.Files {
        let users = try list("users.json") + list("org_users.json")
        let open = try list("channels.json")
        let all = (try open.map { ($0, $0["is_private"] == true) } + list("groups.json").map { ($0, true) })
            .filter { $0.0["id"]?.stringValue != nil && $0.0.label("name") != nil }
        // The first channel cannot be deleted, and every export has it.
        let general = open.first { $0["is_general"] == true } ?? open.first ?? all.first?.0
        guard let seed = general.map({ "\($0.label("id") ?? "")/\($0["created"]?.intValue ?? 0)" }), !all.isEmpty else {
            throw CommandFailure(.failure, "\(name): channels.json lists no channel; export again")
        }
        guard all.count < GuildLayout.limits.channels else {
            throw CommandFailure(
                .failure,
                "\(name): \(all.count) channels, and a guild may have \(GuildLayout.limits.channels - 1); remove some from channels.json"
            )
        }
        var format = SlackFormat(ids: SlackIdentifiers(seed: seed))
        for user in users { format.add(user: user) }
        format.channels = Set(all.compactMap { $0.0["id"]?.stringValue })
        for file in ["dms.json", "mpims.json"] where try !list(file).isEmpty {
            report.problem(file, "skipped: direct messages belong to no guild")
        }
        let days = Dictionary(grouping: folder.files.filter { $0.hasSuffix(".json") }) { ExportFolder.folder(of: $0) }
        for (position, (channel, isPrivate)) in all.sorted(by: { $0.0.label("name") ?? "" < $1.0.label("name") ?? "" })
            .enumerated()
        {
            describe(channel, isPrivate: isPrivate, position: position, &format)
            let pins = SlackPins(channel: channel)
            var titles: [String: String] = [:]
            for day in days["\(top)/\(channel["name"]?.stringValue ?? "")"] ?? [] {
                report.progress("converting \(folder.name(of: day))")
                try convert(day, of: channel["id"]?.stringValue ?? "", pins: pins, titles: &titles, &format, out)
            }
        }
        try writeLayout(format, out)
        return files
    }

    /// A missing list is empty. A broken one stops the import, because private channels or names would be lost.
    private func list(_ name: String) throws -> [JSON] {
        guard folder.files.contains("\(top)/\(name)") else { return [] }
        guard let list = read("\(top)/\(name)") else {
            throw CommandFailure(.failure, "\(name): not a JSON list in UTF-8; export again")
        }
        return list
    }

    private func read(_ file: String) -> [JSON]? {
        guard let bytes = try? folder.source(of: file)(0..<Self.fileLimit) else { return nil }
        return JSONRepair.parse(bytes)?.arrayValue
    }

    private func describe(_ json: JSON, isPrivate: Bool, position: Int, _ format: inout SlackFormat) {
        let ids = format.ids
        let (guild, key) = (ids.id("guild"), json["id"]?.stringValue ?? "")
        let isArchived = json["is_archived"] == true
        var denied: Permissions = isPrivate ? .viewChannel : []
        if isArchived { denied.formUnion([.sendMessages, .sendMessagesInThreads]) }
        var overwrites = denied.isEmpty ? [] : [Overwrite(id: guild, kind: .role, allow: [], deny: denied)]
        let members = isPrivate ? Set(json.elements("members").compactMap(\.stringValue)).sorted() : []
        if members.count > Self.overwriteLimit, roles.count < GuildLayout.limits.roles - 2 {
            let role = ids.id("role/\(key)")
            roles.append([
                "id": JSON(role), "name": .string(json.label("name") ?? key), "position": JSON(roles.count + 1),
            ])
            overwrites.append(Overwrite(id: role, kind: .role, allow: .viewChannel, deny: []))
            for member in members { memberRoles[member, default: []].append(["id": JSON(role)]) }
        } else {
            overwrites += members.prefix(399).map {
                Overwrite(id: ids.id($0), kind: .member, allow: .viewChannel, deny: [])
            }
        }
        let topic = format.topic(of: json)
        channels.append(
            .present([
                "id": JSON(ids.id(key)), "type": 0, "name": .string(json.label("name") ?? key),
                "topic": topic.map(JSON.string),
                "position": JSON(position), "parent_id": isArchived ? JSON(ids.id("archive")) : .none,
                "permission_overwrites": .array(overwrites.map { overwrite in .written { overwrite.write(to: &$0) } }),
            ]))
    }

    /// - Parameter titles: the names of the channel's threads so far, by `ts`.
    private func convert(
        _ day: String, of channel: String, pins: SlackPins, titles: inout [String: String], _ format: inout SlackFormat,
        _ out: ScratchFolder
    ) throws {
        let place = String(day.dropFirst(top.count + 1))
        guard let list = read(day) else {
            return report.problem(place, "file skipped: not a JSON list in UTF-8, or over \(Self.fileLimit >> 20) MiB")
        }
        let (ids, parent) = (format.ids, format.ids.id(channel))
        var converted: [ChannelID: [JSON]] = [:]
        for json in list where !SlackFormat.isNotice(json) {
            guard let ts = json["ts"]?.stringValue, let id = ids.id(ts: ts, in: channel) else {
                report.problem(place, "message skipped: its ts is missing, or is no text such as \"1785747660.000200\"")
                continue
            }
            let message: JSON
            do { message = try format.message(json, id: id, pins: pins) } catch {
                report.problem("\(place), \(ts)", "message skipped: \(error.fieldsAndReasons)")
                continue
            }
            for file in SlackFormat.uploads(of: json) { note(file, in: day) }
            let starter = json["thread_ts"]?.stringValue
            if starter == ts { titles[ts] = SlackFormat.threadName(message) }
            guard let starter, starter != ts, let thread = ids.id(ts: starter, in: channel),
                threads.contains(thread) || threads.count < GuildLayout.limits.threads
            else {
                converted[parent, default: []].append(message)
                continue
            }
            if threads.insert(thread).inserted {
                let kind = JSON(ChannelKind.publicThread.rawValue)
                channels.append([
                    "id": JSON(thread), "type": kind, "name": .string(titles[starter] ?? "Thread"),
                    "parent_id": JSON(parent),
                ])
            }
            converted[thread, default: []].append(message)
            if json["subtype"] == "thread_broadcast" { converted[parent, default: []].append(message) }
        }
        for (id, messages) in converted {
            try write(messages, in: id, to: id == parent ? place : "\(place.dropLast(5)) thread \(id).json", ids, out)
        }
    }

    /// Tools that download an export's files put them in one of these two places.
    private func note(_ file: JSON, in day: String) {
        guard let address = SlackFormat.address(of: file) else { return }
        let (id, name) = (file["id"]?.stringValue ?? "", file["name"]?.stringValue ?? "")
        files[address] = .some(
            folder.locate("__uploads/\(id)/\(name)", from: "\(top)/channels.json")
                ?? folder.locate("attachments/\(id)-\(name)", from: day))
    }

    private func write(
        _ messages: [JSON], in channel: ChannelID, to file: String, _ ids: SlackIdentifiers, _ out: ScratchFolder
    ) throws {
        let head: JSON = [
            "guild": ["id": JSON(ids.id("guild")), "name": .string(name)], "channel": ["id": JSON(channel)],
        ]
        let lines = messages.map { $0.encoded() }.joined(separator: Array(",\n".utf8))
        try out.create(file).write(
            contentsOf: head.encoded().dropLast() + Array(",\"messages\":[".utf8) + lines + Array("]}".utf8))
    }

    private func writeLayout(_ format: SlackFormat, _ out: ScratchFolder) throws {
        let ids = format.ids
        // The layout file is looked for beside a channel's file.
        try write([], in: channels.first?["id"]?.snowflakeValue ?? ids.id(""), to: "channels.json", ids, out)
        if channels.contains(where: { $0["parent_id"] == JSON(ids.id("archive")) }) {
            channels.append([
                "id": JSON(ids.id("archive")), "type": JSON(ChannelKind.category.rawValue), "name": "Archived",
                "position": 1_000,
            ])
        }
        let administrator = JSON.string("\(Permissions.administrator.rawValue)")
        roles.append([
            "id": JSON(format.administrators), "name": "Admins", "permissions": administrator,
            "position": JSON(roles.count + 1),
        ])
        roles.append([
            "id": JSON(ids.id("guild")), "name": "@everyone",
            "permissions": .string("\(Permissions.everyoneDefault.rawValue)"),
        ])
        let people = format.people.sorted { $0.key < $1.key }.map { id, person in
            person.overlaid(with: ["roles": .array(person.elements("roles") + memberRoles[id, default: []])])
        }
        let layout: JSON = [
            "version": JSON(ExportFormat.layoutVersion), "id": JSON(ids.id("guild")), "name": .string(name),
            "roles": .array(roles),
            "channels": .array(channels), "people": .array(people),
        ]
        try out.create(ExportFormat.layoutFile).write(contentsOf: layout.encoded())
    }
}
