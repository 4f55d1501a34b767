import FluxCore
import FluxRealtime
import FluxStore

/// A row of `read_states`.
struct StoredMark {
    let messageID: MessageID
    let version: Int64
    /// As in `ReadMark`.
    var rewoundAt: Int64 = 0
}

/// Read states and mention counts, under the rules of `ReadStates` but without its limits and blocks.
extension MessageDatabase {
    /// Runs `Statement.setReadState`.
    mutating func setReadState(_ statement: Statement) {
        let values = statement.parameters.compactMap {
            if case .intArray(let column) = $0 { column.first } else { nil }
        }
        let ids = values.map { Snowflake(UInt64(bitPattern: $0)) }
        let stored = readMarks[ids[0]]?[ids[1]] ?? StoredMark(messageID: MessageID(0), version: 0)
        let (id, version, rewoundAt) = (ids[2], values[4], values[5])
        guard stored.version < version || version == 1 && stored.messageID < id else { return }
        readMarks[ids[0], default: [:]][ids[1]] = StoredMark(
            messageID: rewoundAt > stored.rewoundAt ? id : max(id, stored.messageID),
            version: max(version, stored.version), rewoundAt: max(rewoundAt, stored.rewoundAt))
    }

    /// Returns what `UserLoading` reads.
    func marks(of userID: UserID) -> [StoredReadState] {
        (readMarks[userID] ?? [:]).map { channel, mark in
            let state = ReadState(
                userID: userID, channelID: channel, lastMessageID: mark.messageID, mentionCount: 0,
                updatedAt: mark.messageID.timestamp)
            return StoredReadState(state, version: mark.version, rewoundAt: mark.rewoundAt)
        }
    }

    /// Returns what `ReadStates.sources` reads.
    func badgeSources(of userID: UserID, in all: [ChatGuild]) -> BadgeSources {
        var sources = BadgeSources(
            userID: userID, marks: (readMarks[userID] ?? [:]).mapValues(\.messageID),
            mentions: mentionList(of: userID, in: all))
        for guild in all {
            guard let member = guilds[guild.id]?.members.first(where: { $0.userID == userID }) else { continue }
            for target in member.roles + [userID, guild.id] {
                sources.addPeriod(
                    of: target, in: guild.id, after: .lowest(atMilliseconds: member.joinedAt.milliseconds))
            }
        }
        return sources
    }

    func mentionList(of target: Snowflake, in all: [ChatGuild]) -> MentionList {
        let rows = all.flatMap { guild in
            guild.channels.flatMap { log(of: $0).messages(after: MessageID(0)).reversed() }.filter {
                $0.mentions.contains(target) || $0.mentionRoles.contains(target)
                    || $0.mentionEveryone && guild.id == target
            }
        }
        return MentionList(channels: rows.map(\.channelID), messages: rows.map(\.id), authors: rows.map(\.authorID))
    }

    /// Returns what `ReadStates.count` reads.
    func count(_ question: MentionQuestion) -> MentionCount? {
        let (userID, channel) = (question.userID, question.channelID)
        guard question.search == nil else {
            // Both searches find the channels with a mark. Those of other guilds are not in the session's view there.
            var answer = MentionCount(count: 0, head: LogHead())
            for id in (readMarks[userID] ?? [:]).keys { answer.found[id] = id }
            return answer
        }
        let mark = max(question.readUpTo ?? MessageID(0), readMarks[userID]?[channel]?.messageID ?? MessageID(0))
        guard let count = userID == UserID(0) ? 0 : mentions(of: userID, in: channel, after: mark) else { return nil }
        let log = log(of: channel)
        let head = LogHead(seq: log.head.sequence, epoch: log.head.epoch, lastMessageID: log.order.last)
        var answer = MentionCount(count: count, head: head)
        (answer.mark, answer.deletedTail) = (mark, log.deletedTail)
        return answer
    }

    /// How many stored messages after an id, and since a member joined, mention them; nil for somebody who is none.
    func mentions(of userID: UserID, in channel: ChannelID, after mark: MessageID) -> Int? {
        guard let member = guilds.member(userID, around: channel) else { return nil }
        let start = max(mark, .lowest(atMilliseconds: member.joinedAt.milliseconds))
        return log(of: channel).messages(after: start).count { $0.mentions(userID, withRoles: member.roles) }
    }
}

extension MessageDatabase.Log {
    /// The messages after an id that are not deleted, as they were created, newest first.
    func messages(after mark: MessageID) -> [Message] {
        order.reversed().prefix { $0 > mark }.compactMap { rows[$0] }.filter { !$0.isDeleted }.map(\.original)
    }

    var deletedTail: DeletedTail? {
        DeletedTail(
            after: order.last { rows[$0]?.isDeleted == false } ?? MessageID(0), upTo: order.last ?? MessageID(0))
    }
}
