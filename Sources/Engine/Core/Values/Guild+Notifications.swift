/// What notifies the members who have no setting of their own.
extension Guild {
    /// The feature of a guild that has asked for "all messages". `defaultMessageNotifications` alone cannot say so, because
    /// that is its default.
    package static let allMessagesFeature = "ALL_MESSAGE_NOTIFICATIONS_ENABLED"

    /// Whether every message notifies. Never above 2,500 members, where it would undo the saving of watched channels.
    package func notifiesOfAllMessages(memberCount: Int) -> Bool {
        memberCount <= 2_500 && defaultMessageNotifications == 0 && features.contains(Self.allMessagesFeature)
    }

    /// Call it when a request has named `defaultMessageNotifications`.
    package mutating func confirmDefaultNotifications() {
        if defaultMessageNotifications != 0 {
            features.removeAll { $0 == Self.allMessagesFeature }
        } else if !features.contains(Self.allMessagesFeature) {
            features.append(Self.allMessagesFeature)
        }
    }
}
