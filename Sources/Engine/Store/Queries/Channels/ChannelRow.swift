import FluxCore

/// A channel in a row, with the head of its log.
enum ChannelRow {
    /// The joins that the columns need besides `channels c`: the newest message, whose id and seq are the greatest (I2), the newest entry
    /// of the log, and the floor that the purge left. One probe of an index each.
    static let heads = """
        LEFT JOIN LATERAL (
            SELECT id, seq, epoch, deleted_seq FROM messages WHERE channel_id = c.id AND \(MessageSpans.bound(in: "c.id"))
            ORDER BY id DESC LIMIT 1) newest ON true
        \(logHeads)
        """

    /// The same without the newest message.
    static let logHeads = """
        LEFT JOIN LATERAL (SELECT seq, epoch FROM channel_log WHERE channel_id = c.id ORDER BY seq DESC LIMIT 1) logged
            ON true
        LEFT JOIN LATERAL (SELECT * FROM channel_floors WHERE channel_id = c.id LIMIT 1) f ON true
        """

    /// A channel without its overwrites, from `channels c` and `heads`.
    static let columns = Columns<Channel> { row in
        var channel = Channel(
            id: row["c.id"], kind: row["c.kind"], guildID: row["c.guild_id"], name: row["c.name"],
            position: row["c.position"], topic: row["c.topic"], parentID: row["c.parent_id"], nsfw: row["c.nsfw"],
            slowmodeSeconds: row["c.slowmode_seconds"], bitrate: row["c.bitrate"], userLimit: row["c.user_limit"],
            recipients: row["c.recipients"], ownerID: row["c.owner_id"], icon: row["c.icon"],
            lastPinAt: row["c.last_pin_at"])
        let head = row.read(LogHead.columns)
        (channel.lastMessageID, channel.lastSeq, channel.epoch) = (head.lastMessageID, head.seq, head.epoch)
        channel.threadDefaults.idleMinutes = row["c.thread_idle_minutes"]
        channel.threadDefaults.slowmodeSeconds = row["c.thread_slowmode_seconds"]
        if let json = row["c.forum"] as JSON? {
            var reader = BodyReader(json)
            channel.forum?.read(&reader)
        }
        return channel
    }
}

/// Where a channel's log stands: what the next event goes on from.
public struct LogHead: Sendable, Equatable {
    /// The greatest number that was committed; 0 before the first.
    public var seq: SequenceNumber = 0
    /// The epoch of `seq`.
    public var epoch: Epoch = 0
    /// The greatest message id that was committed.
    public var lastMessageID: MessageID?

    public init(seq: SequenceNumber = 0, epoch: Epoch = 0, lastMessageID: MessageID? = nil) {
        self.seq = seq
        self.epoch = epoch
        self.lastMessageID = lastMessageID
    }

    /// The columns of `ChannelRow.heads`.
    static let columns = Columns<LogHead> { row in
        var head = LogHead(lastMessageID: row["nullif(greatest(newest.id, f.last_message_id, 0), 0)"])
        for source in ["newest", "logged", "f"] {
            let (seq, epoch): (SequenceNumber?, Epoch?) = (row["\(source).seq"], row["\(source).epoch"])
            if let seq, let epoch, seq > head.seq { (head.seq, head.epoch) = (seq, epoch) }
        }
        return head
    }
}

extension ChannelKind: ColumnValue { static let sample = text }
