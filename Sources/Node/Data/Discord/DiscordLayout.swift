import FluxCore

/// Fits the roles and channels that Discord lists to what a guild can hold here, and names each difference.
struct DiscordLayout {
    /// The channels that earlier imports have brought. At the limit, those that are here keep their place, and deleted ones make room.
    struct Earlier {
        var here: Set<ChannelID> = []
        var deleted: Set<ChannelID> = []
    }

    static let place = "Discord"

    /// Lowest first, with their positions.
    private(set) var roles: [JSON] = []
    /// The roles that stay behind.
    private(set) var absentRoles: Set<RoleID> = []
    /// The channels that stay behind because of the limit.
    private(set) var surplusChannels: [Channel] = []
    private let guild: GuildID
    private let listed: [JSON]
    private let report: MoveReport

    init(of guild: GuildID, roles listedRoles: [JSON], channels: [JSON], report: MoveReport) {
        (self.guild, listed, self.report) = (guild, channels, report)
        var read = listedRoles.compactMap { json in
            report.fit(json, "role", at: Self.place) { Role(imported: &$0, guildID: guild) }
        }
        // Discord's positions have gaps and ties. Of two at one position, the older ranks higher.
        func rank(_ role: Role) -> Int { role.isEveryone ? -1 : role.position }
        read.sort { (rank($0.value), $1.value.id) < (rank($1.value), $0.value.id) }
        let surplus = surplus(of: read.map(\.value))
        read.removeAll { surplus.contains($0.value.id) }
        roles = read.enumerated().map { $1.json.overlaid(with: ["position": JSON($0)]) }
        absentRoles = Set(listedRoles.compactMap { $0["id"]?.snowflakeValue }).subtracting(read.map(\.value.id))
    }

    /// The lowest roles beyond the limit, and first those that no channel names.
    private func surplus(of roles: [Role]) -> Set<RoleID> {
        guard roles.count > ImportLimits.roles else { return [] }
        let named = Set(listed.flatMap { $0.elements("permission_overwrites") }.compactMap { $0["id"]?.snowflakeValue })
        let others = roles.filter { !$0.isEveryone }
        let ranked = others.filter { !named.contains($0.id) } + others.filter { named.contains($0.id) }
        let surplus = ranked.prefix(roles.count - ImportLimits.roles)
        name(surplus.map(\.name), "role", limit: ImportLimits.roles, remedy: "")
        return Set(surplus.map(\.id))
    }

    /// Beyond the limits, the channels that have been silent for longest stay behind, or lose their overwrites.
    mutating func channels(after earlier: Earlier, where isWanted: (ChannelID) -> Bool) -> [JSON] {
        func id(_ json: JSON) -> ChannelID { json["id"]?.snowflakeValue ?? ChannelID(0) }
        func rank(_ json: JSON) -> (Int, Snowflake) {
            var group = json["type"] == JSON(ChannelKind.category.rawValue) ? 1 : 0
            if earlier.here.contains(id(json)) { group = 2 } else if earlier.deleted.contains(id(json)) { group = -1 }
            return (group, json["last_message_id"]?.snowflakeValue ?? id(json))
        }
        let ranked = listed.enumerated().filter { isWanted(id($0.element)) }
            .sorted { rank($0.element) > rank($1.element) }
        for (_, json) in ranked.dropFirst(ImportLimits.channels) where !earlier.deleted.contains(id(json)) {
            surplusChannels.append(Channel(id: id(json), kind: .text, guildID: guild, name: json.label("name") ?? ""))
        }
        let remedy = "; delete as many others here, and move again"
        name(surplusChannels.map { "#\($0.name)" }, "channel", limit: ImportLimits.channels, remedy: remedy)
        var room = ImportLimits.overwritesOfGuild
        var fitted: [Int: JSON] = [:]
        for (position, json) in ranked.prefix(ImportLimits.channels) {
            fitted[position] = fit(channel: json, room: &room)
        }
        return fitted.sorted { $0.key < $1.key }.map(\.value)
    }

    /// In groups, because the web client shows only the first problem of a kind.
    private func name(_ names: [String], _ noun: String, limit: Int, remedy: String) {
        for start in stride(from: 0, to: names.count, by: 15) {
            let group = names[start...].prefix(15).joined(separator: ", ")
            let subject = "\(counted(names.count, noun)) skipped, since a guild has at most \(limit)"
            report.problem(Self.place, "\(subject): \(group)\(remedy)", kind: subject)
        }
    }

    private func fit(channel json: JSON, room: inout Int) -> JSON? {
        let overwrites = FittedOverwrites(json["permission_overwrites"], in: guild, without: absentRoles, room: room)
        let fitted = report.fit(
            json.overlaid(with: ["permission_overwrites": []]), "channel", at: Self.place,
            fallbacks: ["type": JSON(ChannelKind.text.rawValue)]
        ) { Channel(imported: &$0, guildID: guild) }
        guard let fitted else { return .none }
        room = max(0, room - overwrites.kept.count)
        overwrites.report(channel: fitted.value.name, to: report)
        return fitted.json.overlaid(with: ["permission_overwrites": FittedOverwrites.json(of: overwrites.kept)])
    }
}
