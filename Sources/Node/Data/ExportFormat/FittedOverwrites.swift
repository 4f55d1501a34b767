import FluxCore

/// A channel's overwrites as far as Flux can keep them. Nobody gains by the difference: if a denial would be lost, only
/// administrators can view the channel.
struct FittedOverwrites {
    private(set) var kept: [Overwrite] = []
    /// Whether `kept` only closes the channel.
    private(set) var isClosed = false
    /// Overwrites that only allowed something, and are left out.
    private var lostGrants = 0

    /// - Parameters:
    ///   - absentRoles: those that do not come along.
    ///   - room: the most that can be kept.
    init(_ list: JSON?, in guild: GuildID, without absentRoles: Set<RoleID>, room: Int = .max) {
        let limit = min(room, ImportLimits.overwrites)
        let elements = list?.arrayValue ?? []
        var losesDenial = list?.isNull == false && list?.arrayValue == nil
        var seen: Set<Snowflake> = []
        for json in elements {
            var reader = BodyReader(json)
            if let overwrite = Overwrite(imported: &reader), reader.errors.isEmpty, !absentRoles.contains(overwrite.id),
                seen.insert(overwrite.id).inserted
            {
                kept.append(overwrite)
            } else if json["deny"].flatMap(Permissions.init(json:))?.isEmpty != true {
                losesDenial = true
            }
        }
        if kept.count > limit {
            let (denials, grants) = (kept.filter { !$0.deny.isEmpty }, kept.filter(\.deny.isEmpty))
            losesDenial = losesDenial || denials.count > limit
            kept = Array((denials + grants).prefix(limit))
        }
        if losesDenial {
            (kept, isClosed) = ([.closing(guild)], true)
        } else {
            lostGrants = elements.count - kept.count
        }
    }

    /// Each closed channel is a kind of its own, because somebody has to open it.
    func report(channel name: String, to report: MoveReport) {
        if isClosed {
            let text =
                "made private, because an overwrite that denies something cannot be kept; set its permissions again"
            report.problem("#\(name)", text, kind: "#\(name) made private")
        } else if lostGrants > 0 {
            report.problem(
                "#\(name)", "\(counted(lostGrants, "overwrite")) left out, which only allowed something",
                kind: "overwrites left out")
        }
    }

    static func json(of overwrites: [Overwrite]) -> JSON {
        .array(overwrites.map { overwrite in .written { overwrite.write(to: &$0) } })
    }
}
