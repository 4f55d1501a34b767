import FluxCore

extension ChatWorld {
    /// A watching client shows every channel with newer messages as unread, and has the stored mark and number of mentions.
    func auditBadges(of client: ChatClient) {
        guard let watch = client.watch else { return }
        for channel in guilds.flatMap(\.channels) where client.views[channel] != nil {
            guard let badge = watch.badges[channel] else { continue }
            let name = "client \(client.number), channel \(channel)"
            if !badge.isUnread, let message = messages.log(of: channel).messages(after: badge.readMark).first {
                auditor.violate(now, "I6: \(name): shows as read at \(badge.readMark), before \(message.id)")
            }
            let shown = badge.mentions
            guard let member = messages.guilds.member(client.userID, around: channel)
            else { continue }
            if badge.isUnread, badge.newest > .lowest(atMilliseconds: member.joinedAt.milliseconds),
                messages.log(of: channel).rows[badge.newest] != nil,
                messages.log(of: channel).messages(after: badge.readMark).isEmpty,
                messages.readMarks[client.userID]?[channel]?.messageID ?? MessageID(0) == badge.readMark
            {
                auditor.violate(now, "I12: \(name): shows as unread by \(badge.newest), which is deleted")
            }
            let mark = messages.readMarks[client.userID]?[channel]?.messageID ?? MessageID(0)
            if badge.readMark != mark {
                auditor.violate(now, "I12: \(name): has read up to \(badge.readMark), but \(mark) is stored")
            }
            guard let count = messages.mentions(of: client.userID, in: channel, after: mark) else { continue }
            auditor.watch.exactCounts += 1
            if shown != count {
                auditor.violate(now, "\(shown > count ? "I5" : "I6"): \(name): shows \(shown) mentions, not \(count)")
            }
        }
    }
}
