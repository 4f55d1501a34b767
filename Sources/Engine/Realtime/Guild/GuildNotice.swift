import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// A notice that a guild's actor gets through the outbox, from users' actors or from itself.
enum GuildNotice: WireCodable, Equatable {
    /// A member's account looks different, or blocks other people.
    case userChanged(UserID)
    /// Messages that go with a ban: what is left of them when the guild's node dies is deleted by the next one.
    case purge(MessagePurge)
    /// Members of a large deleted or restored guild, or of a large prune, whose actors have yet to be told.
    case formerMembers([UserID])
    /// A member's message has matched a rule, whose actions are still to come.
    case ruleHit(rule: Snowflake, by: UserID, JSON)
    /// Work for one of the guild's channels.
    case task(ChannelID, ChannelTask)
    /// Items are marked as restoring.
    case restoreMessages

    /// Reads the payload of an outbox entry; nil for one that is none of ours.
    init?(_ entry: OutboxEntry) {
        var reader = WireReader(entry.payload)
        guard entry.target?.kind == .guild, let notice = try? GuildNotice(from: &reader) else { return nil }
        self = notice
    }

    /// The notice on its way to the guild.
    func entry(id: Snowflake, to guildID: GuildID, at now: Timestamp) -> OutboxEntry {
        OutboxEntry(id: id, for: .guild(guildID), self, at: now)
    }

    enum Tag: UInt8, CaseIterable {
        case userChanged = 1
        case purgeOne, purgeMany, formerMembers
        case ruleHit = 10
        case task
        case keptPurge = 20
        case restoreMessages
    }

    func encode(to writer: inout WireWriter) {
        switch self {
        case .userChanged(let userID): writer.variant(Tag.userChanged, userID)
        case .purge(let purge):
            if purge.keeping != PurgeKeeping() {
                writer.variant(Tag.keptPurge, purge.keeping, purge.authorIDs)
            } else if purge.authorIDs.count == 1 {
                writer.variant(Tag.purgeOne, purge.authorIDs[0])
            } else {
                writer.variant(Tag.purgeMany, purge.authorIDs)
            }
            writer.signed(purge.since.microseconds)
            writer.signed(purge.until.microseconds)
        case .formerMembers(let userIDs): writer.variant(Tag.formerMembers, userIDs)
        case .ruleHit(let ruleID, let userID, let hit): writer.variant(Tag.ruleHit, ruleID, userID, hit)
        case .task(let channelID, let task): writer.variant(Tag.task, channelID, task)
        case .restoreMessages: writer.variant(Tag.restoreMessages)
        }
    }

    init(from reader: inout WireReader) throws(WireError) {
        let tag: Tag = try reader.numbered()
        switch tag {
        case .userChanged: self = .userChanged(try reader.value())
        case .restoreMessages: self = .restoreMessages
        case .purgeOne, .purgeMany, .keptPurge:
            let keeping: PurgeKeeping = tag == .keptPurge ? try reader.value() : PurgeKeeping()
            let authorIDs: [UserID] = tag == .purgeOne ? [try reader.value()] : try reader.list()
            self = .purge(
                MessagePurge(
                    authorIDs: authorIDs, since: Timestamp(microseconds: try reader.signed()),
                    until: Timestamp(microseconds: try reader.signed()), keeping: keeping))
        case .formerMembers: self = .formerMembers(try reader.list())
        case .ruleHit: self = .ruleHit(rule: try reader.value(), by: try reader.value(), try reader.value())
        case .task: self = .task(try reader.value(), try reader.value())
        }
    }
}
