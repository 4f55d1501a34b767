/// A forward and an answer to an interaction hold copies of user objects. Postgres keeps only their ids, and readers get the users as
/// they are today, so that a deleted account's name does not stay.
extension Message {
    /// The users that a forward mentions, and the `interactionUsers`.
    public var copiedUsers: [UserID] {
        (snapshots.arrayValue ?? []).flatMap { $0["message"]?.elements("mentions") ?? [] }
            .compactMap { $0["id"]?.snowflakeValue } + interactionUsers
    }

    /// The message with its `copiedUsers` taken from `people`. Those who are missing there stay as they are.
    public func renewingUsers(from people: [UserID: User]) -> Message {
        var message = renewingInteractionUsers(from: people)
        guard let snapshot = snapshots.arrayValue?.first, let forwarded = snapshot["message"] else { return message }
        let mentions = forwarded.elements("mentions").map { copy -> JSON in
            guard let id = copy["id"]?.snowflakeValue, let user = people[id] else { return copy }
            return .written { user.write(to: &$0) }
        }
        message.snapshots = [
            snapshot.overlaid(with: ["message": forwarded.overlaid(with: ["mentions": .array(mentions)])])
        ]
        return message
    }
}
