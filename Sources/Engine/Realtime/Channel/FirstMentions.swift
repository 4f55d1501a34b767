import FluxCore

/// Whom a channel's recently edited messages mentioned when they were sent. Unread mentions are counted by that (protocol 9.2), so
/// it says whose count a deletion lowers. An edited `Message` has only its present mentions.
struct FirstMentions {
    private var edited = GenerationCache<MessageID, Mentioned>(generationLimit: 1_024)

    mutating func note(_ former: Message, editedTo message: Message) {
        guard former.editedAt == nil, edited.find(former.id) == nil,
            message.editedAt != nil || Mentioned(message) != Mentioned(former)
        else { return }
        edited.insert(Mentioned(former), for: former.id)
    }

    /// Whom these messages mentioned, together; nil if that is not known of one of them.
    mutating func union(of messages: [Message]) -> Mentioned? {
        var (users, roles, everyone) = (Set<UserID>(), Set<RoleID>(), false)
        for message in messages {
            guard let first = edited.find(message.id) ?? (message.editedAt == nil ? Mentioned(message) : nil) else {
                return nil
            }
            users.formUnion(first.users)
            roles.formUnion(first.roles)
            everyone = everyone || first.everyone
        }
        return Mentioned(users: users.sorted(), roles: roles.sorted(), everyone: everyone)
    }
}
