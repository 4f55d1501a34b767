/// An answer to an interaction stores copies of users. Readers get today's instead, so that a deleted account's name does not stay.
extension Message {
    private static let userKeys = ["user", "target_user"]

    /// The users that `interaction` shows.
    public var interactionUsers: [UserID] {
        guard let metadata = interaction?["interaction_metadata"] else { return [] }
        return [metadata, metadata["triggering_interaction_metadata"] ?? .null].flatMap { part in
            Self.userKeys.compactMap { part[$0]?["id"]?.snowflakeValue }
        }
    }

    /// The message with its `interactionUsers` taken from `people`.
    public func renewingInteractionUsers(from people: [UserID: User]) -> Message {
        guard let interaction else { return self }
        func renewed(_ json: JSON) -> JSON {
            guard var object = json.objectValue else { return json }
            for member in object.members {
                if Self.userKeys.contains(member.key),
                    let user = member.value["id"]?.snowflakeValue.flatMap({ people[$0] })
                {
                    object[member.key] = JSON.written { user.write(to: &$0) }
                } else {
                    object[member.key] = renewed(member.value)
                }
            }
            return .object(object)
        }
        var message = self
        message.interaction = renewed(interaction)
        return message
    }
}
