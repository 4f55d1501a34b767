import FluxCore
import FluxStore

/// How much of what the moves of a guild have read is stored. It holds one page of the manifest at a time.
///
/// It ignores what a move leaves out on purpose, such as boost notices. In a cluster, "Check again" asks all nodes for
/// their files, while `flux import` looks only at its own node. A later move reads again the messages that lack
/// something (`FileRepair`).
struct MoveCheck {
    enum Kind: String, CaseIterable { case messages, files, pins, channels, threads, overwrites }

    struct Counts: Sendable {
        private var read: [Kind: Int] = [:]
        private var missing: [Kind: Int] = [:]

        var isComplete: Bool { missing.values.allSatisfy { $0 == 0 } }
        fileprivate var lacksOverwrites: Bool { missing[.overwrites, default: 0] > 0 }
        /// Whether a later move could bring some of what is missing.
        fileprivate var isWorthRetrying: Bool { missing.contains { $0.key != .overwrites && $0.value > 0 } }

        mutating func add(_ kind: Kind, read: Int, missing: Int) {
            self.read[kind, default: 0] += read
            self.missing[kind, default: 0] += missing
        }

        mutating func add(_ other: Counts) {
            read.merge(other.read, uniquingKeysWith: +)
            missing.merge(other.missing, uniquingKeysWith: +)
        }

        fileprivate var json: JSON {
            var object = JSONObject()
            for kind in Kind.allCases {
                let (all, lacking) = (read[kind, default: 0], missing[kind, default: 0])
                object[kind.rawValue] = ["read": JSON(all), "stored": JSON(all - lacking)]
            }
            return .object(object)
        }

        fileprivate var totals: String {
            Kind.allCases.map { counted(read[$0, default: 0], String($0.rawValue.dropLast())) }.joined(separator: ", ")
        }

        fileprivate var differences: [String] {
            Kind.allCases.filter { missing[$0, default: 0] > 0 }.map { kind in
                let all = counted(read[kind, default: 0], String(kind.rawValue.dropLast()))
                return "\(missing[kind, default: 0]) of \(all) missing"
            }
        }
    }

    /// More channels with differences are only counted.
    private static let listLimit = 100

    private var totals = Counts()
    private var listed: [(channel: MoveManifest.MovedChannel, counts: Counts)] = []
    private var unlisted = 0
    private let mayMissChannels: Bool
    /// Of the guild, its roles and its events. They count as files.
    private let missingPictures: Int

    private var isComplete: Bool { listed.isEmpty && missingPictures == 0 }

    init(of guild: GuildID, in server: ServerData) async throws {
        let manifest = MoveManifest(of: guild, in: server.database)
        mayMissChannels = try await manifest.mayMissChannels()
        missingPictures = try await MissingPictures(of: guild, in: server.database).all().count
        totals.add(.files, read: missingPictures, missing: missingPictures)
        var page = try await manifest.channels(after: ChannelID(0))
        while let last = page.last?.id {
            for channel in page {
                try Task.checkCancellation()
                var check = ChannelCheck(channel.id, of: guild, in: server)
                while try await check.next() != nil { try Task.checkCancellation() }
                add(channel, check.counts)
            }
            page = try await manifest.channels(after: last)
        }
    }

    private mutating func add(_ channel: MoveManifest.MovedChannel, _ ofMessages: Counts) {
        var counts = ofMessages
        counts.add(channel.isThread ? .threads : .channels, read: 1, missing: channel.isStored ? 0 : 1)
        counts.add(
            .overwrites, read: channel.overwritesRead, missing: channel.overwritesRead - channel.overwritesStored)
        totals.add(counts)
        guard channel.isUnread || !counts.isComplete else { return }
        if listed.count < Self.listLimit { listed.append((channel, counts)) } else { unlisted += 1 }
    }

    /// As `GET /moves` shows it.
    var json: JSON {
        let channels = listed.map { channel, counts -> JSON in
            [
                "id": JSON(channel.id), "name": .string(channel.name), "unread": .bool(channel.isUnread),
                "counts": counts.json,
            ]
        }
        return [
            "state": .string(isComplete ? "complete" : "incomplete"), "counts": totals.json,
            "differences": .array(channels), "more_differences": JSON(unlisted),
            "missing_pictures": JSON(missingPictures), "may_miss_channels": .bool(mayMissChannels),
        ]
    }

    /// As `flux import` prints it.
    var lines: [String] {
        let isWorthRetrying = totals.isWorthRetrying || unlisted > 0 || listed.contains(where: \.channel.isUnread)
        let retry = isWorthRetrying ? " Run the same command to try again." : ""
        let places = listed.isEmpty ? "" : " in \(counted(listed.count + unlisted, "channel"))"
        var lines = [isComplete ? "Check: complete (\(totals.totals))" : "Check: incomplete\(places).\(retry)"]
        if missingPictures > 0 {
            lines.append("  The guild, its roles and its events: \(counted(missingPictures, "picture")) missing")
        }
        for (channel, counts) in listed {
            let unread = channel.isUnread ? ["not all messages could be read"] : []
            lines.append("  #\(channel.name): " + (counts.differences + unread).joined(separator: ", "))
        }
        if unlisted > 0 { lines.append("  and \(unlisted) more") }
        if totals.lacksOverwrites {
            lines.append("Set missing overwrites in the channel's permissions. Moving again does not restore them.")
        }
        if mayMissChannels {
            lines.append(
                "The bot may not see every channel. Give its role the Administrator permission, and move again.")
        }
        return lines
    }
}
