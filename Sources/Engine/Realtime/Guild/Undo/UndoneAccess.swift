import FluxCore
import FluxStore

/// The changes of roles and overwrites that an undo takes back.
///
/// A restoration keeps out whoever has gained access since the deletion. Those who lost it only by these entries must not count as such.
struct UndoneAccess: Sendable {
    static let lookup = GuildLookup<UndoSelection, UndoneAccess>(each: { selection, guild in
        try await load(selection, of: guild.home.guildID, from: guild.services.database)
    })

    /// Both are newest first.
    private var roles: [AuditEntry] = []
    private var overwrites: [ChannelID: [AuditEntry]] = [:]

    /// The channels and roles that the entries made.
    private(set) var created: Set<Snowflake> = []

    /// - Parameter entries: newest first.
    init(_ entries: [AuditEntry] = []) {
        for entry in entries {
            guard let id = entry.targetID else { continue }
            switch entry.action {
            case .channelCreate, .roleCreate: created.insert(id)
            case .roleDelete: roles.append(entry)
            case .roleUpdate where entry.change(of: "permissions") != .none: roles.append(entry)
            case .overwriteCreate, .overwriteUpdate, .overwriteDelete: overwrites[id, default: []].append(entry)
            default: break
            }
        }
    }

    /// Reads and sorts the entries off the guild's loop.
    private static func load(_ selection: UndoSelection, of guildID: GuildID, from database: Database)
        async throws(StoreError) -> UndoneAccess
    {
        UndoneAccess(try await AuditLog(database).accessEntries(selection, of: guildID))
    }

    /// - Parameter deletion: the id of the entry that deleted the item, here and below.
    func revertRoles(in access: inout FormerAccess, before deletion: Snowflake) {
        for entry in roles where entry.id < deletion {
            guard let id = entry.targetID else { continue }
            if entry.action == .roleDelete { access.deletedRoles.remove(id) }
            if entry.action == .roleUpdate, let held = access.roles[id], let change = entry.change(of: "permissions") {
                access.roles[id] = FieldHistory(changes: [change]).former(bits: held)
            }
        }
    }

    func revertOverwrites(of channelID: ChannelID, in access: inout FormerAccess, before deletion: Snowflake) {
        for history in OverwriteHistory.all(in: overwrites[channelID, default: []].filter { $0.id < deletion }) {
            let former = history.former(access.overwrites.first { $0.id == history.targetID }).overwrite
            access.overwrites.removeAll { $0.id == history.targetID }
            if let former { access.overwrites.append(former) }
        }
    }

    /// What a channel denies to `@everyone` only by the entries after the deletion.
    func denials(in channel: Channel, after deletion: Snowflake) -> Permissions {
        guard let everyone = channel.overwrites.first(where: { $0.id == channel.guildID }),
            let history = OverwriteHistory.all(in: overwrites[channel.id, default: []].filter { $0.id > deletion })
                .first(where: { $0.targetID == everyone.id })
        else { return [] }
        return everyone.deny.subtracting(history.former(everyone).overwrite?.deny ?? [])
    }
}
