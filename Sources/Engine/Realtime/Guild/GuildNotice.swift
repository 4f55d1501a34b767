import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// A notice that a guild's actor gets through the outbox, from users' actors or from itself.
enum GuildNotice: WireCodable, Equatable {
    /// A member's account looks different.
    case userChanged(UserID)
    /// Messages that go with a ban: what is left of them when the guild's node dies is deleted by the next one.
    case purge(MessagePurge)
    /// Members of a large deleted guild whose actors have yet to be told.
    case formerMembers([UserID])
    /// A member's message has matched a rule, whose actions are still to come.
    case ruleHit(rule: Snowflake, by: UserID, JSON)
    /// Work for one of the guild's channels.
    case task(ChannelID, ChannelTask)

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

    func encode(to writer: inout WireWriter) {
        switch self {
        case .userChanged(let userID): writer.variant(1, userID)
        case .purge(let purge):
            if purge.authorIDs.count == 1 {
                writer.variant(2, purge.authorIDs[0])
            } else {
                writer.variant(3, purge.authorIDs)
            }
            writer.signed(purge.since.microseconds)
            writer.signed(purge.until.microseconds)
        case .formerMembers(let userIDs): writer.variant(4, userIDs)
        case .ruleHit(let ruleID, let userID, let hit): writer.variant(10, ruleID, userID, hit)
        case .task(let channelID, let task): writer.variant(11, channelID, task)
        }
    }

    init(from reader: inout WireReader) throws(WireError) {
        let number = try reader.byte()
        switch number {
        case 1: self = .userChanged(try reader.value())
        case 2, 3:
            let authorIDs: [UserID] = number == 2 ? [try reader.value()] : try reader.list()
            self = .purge(
                MessagePurge(
                    authorIDs: authorIDs, since: Timestamp(microseconds: try reader.signed()),
                    until: Timestamp(microseconds: try reader.signed())))
        case 4: self = .formerMembers(try reader.list())
        case 10: self = .ruleHit(rule: try reader.value(), by: try reader.value(), try reader.value())
        case 11: self = .task(try reader.value(), try reader.value())
        default: throw .unknownCase(UInt64(number))
        }
    }
}
