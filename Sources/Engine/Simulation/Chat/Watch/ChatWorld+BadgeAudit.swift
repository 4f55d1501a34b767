import FluxCore

extension ChatWorld {
    /// A watching client shows every channel with newer messages as unread, and has the stored number of mentions.
    func auditBadges(of client: ChatClient) {
        guard let watch = client.watch else { return }
        for node in nodes.all where node.isRunning {
            guard let channel = node.people.users[client.userID]?.unstoredMarks.min() else { continue }
            auditor.violate(now, "I12: client \(client.number), channel \(channel): a mark was shown and never stored")
        }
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
            if let mark = messages.readMarks[client.userID]?[channel]?.messageID, badge.readMark < mark {
                auditor.violate(now, "I12: \(name): has read up to \(badge.readMark), but \(mark) is stored")
            }
            // The client's mark is ahead if its write has failed.
            let stored =
                messages.readMarks[client.userID]?[channel]?.messageID
                ?? .lowest(atMilliseconds: member.joinedAt.milliseconds)
            let counts = [badge.readMark, stored].compactMap {
                messages.mentions(of: client.userID, in: channel, after: $0)
            }
            guard let least = counts.min(), let most = counts.max() else { continue }
            if least == most { auditor.watch.exactCounts += 1 }
            if !(least...most).contains(shown) {
                auditor.violate(
                    now,
                    "\(shown > most ? "I5" : "I6"): \(name): shows \(shown) mentions, not \(shown > most ? most : least)"
                )
            }
        }
    }
}
