import FluxCore
import FluxStore

/// The read marks that a person's session has been shown since its READY. Confined to the session's loop, and changed by its `WatchRouter`.
package class SessionMarks {
    /// The most that are kept: as many as READY lists. Beyond that, the lowest is forgotten.
    static let markLimit = ReadStates.pageLimit

    final var marks: [ChannelID: MessageID] = [:]
    final var recentMarks = RecentMarks()
    /// The channels whose mark was set by hand or corrected, each with the mark before, until it is reached again.
    final private(set) var rewound: [ChannelID: MessageID] = [:]
    /// The client has every mark up to this `ReadMark.version`, unless `marks` says otherwise.
    final private(set) var knownVersion: Int64

    /// - Parameter now: the wall clock in milliseconds. Ten seconds allow for the clock of the user's owner.
    init(at now: Int64) { knownVersion = now - 10_000 }

    /// The session comes from another node, where it may have missed marks while the user's owner was being replaced.
    package final func arrived() { knownVersion -= 60_000 }

    /// Moves a read mark: only forward, unless by hand. - Returns: the mark.
    @discardableResult
    final func mark(_ id: MessageID, in channel: ChannelID, by cause: RecentMarks.Cause) -> MessageID {
        if marks[channel] == nil, marks.count >= Self.markLimit, let oldest = marks.min(by: { $0.value < $1.value }) {
            (marks[oldest.key], rewound[oldest.key]) = (nil, nil)
        }
        let former = marks[channel] ?? MessageID(0)
        if cause == .manualAck {
            rewound[channel] = max(former, rewound[channel] ?? former)
        } else if let highest = rewound[channel], id >= highest {
            rewound[channel] = nil
        }
        let mark = cause == .manualAck ? id : max(id, former)
        marks[channel] = mark
        recentMarks.append(id, in: channel, by: cause)
        return mark
    }

    /// One's own message that is retracted was no ack. - Returns: whether the mark has gone back.
    final func retract(_ id: MessageID, in channel: ChannelID) -> Bool {
        let former = recentMarks.retract(id, in: channel)
        guard marks[channel] == id, former != id else { return false }
        marks[channel] = former
        return true
    }

    /// The marks that the person's latest messages have set. They may not be stored yet.
    final var ownMarks: [SentMark] { recentMarks.ownMessages.filter { marks[$0.channelID] == $0.messageID } }

    final func hasRead(_ id: MessageID, in channel: ChannelID) -> Bool { marks[channel].map { $0 >= id } ?? false }
}
