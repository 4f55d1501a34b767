/// A person's application to a guild. They have at most one there, and a new one replaces it.
package struct GuildJoinRequest: Sendable, Equatable {
    package enum Status: String, Sendable {
        /// The person has used an invite, and not yet sent the form. Moderators do not see it.
        case started = "STARTED"
        case submitted = "SUBMITTED"
        case rejected = "REJECTED"
        case approved = "APPROVED"
    }

    package var id: Snowflake
    package var guildID: GuildID
    package var userID: UserID
    package var status: Status
    /// The form's fields as they were, each with its `response`.
    package var responses: [JSON]
    package var reviewerID: UserID?
    package var reviewedAt: Timestamp?
    package var rejectionReason: String?

    package init(id: Snowflake, guildID: GuildID, userID: UserID, status: Status, responses: [JSON] = []) {
        self.id = id
        self.guildID = guildID
        self.userID = userID
        self.status = status
        self.responses = responses
    }

    /// As the applicant sees it, who is not told which moderator decided.
    package var json: JSON {
        [
            "id": JSON(id), "guild_id": JSON(guildID), "user_id": JSON(userID),
            "created_at": .string(id.timestamp.iso8601), "application_status": .string(status.rawValue),
            "reviewed_at": reviewedAt.map { .string($0.iso8601) } ?? .null,
            "rejection_reason": rejectionReason.map(JSON.string) ?? .null, "form_responses": .array(responses),
        ]
    }

    /// As moderators see it.
    package func json(people: [UserID: User]) -> JSON {
        func person(_ id: UserID?) -> JSON {
            guard let user = id.flatMap({ people[$0] }) else { return .null }
            return .written { user.write(to: &$0) }
        }
        return json.overlaid(with: ["user": person(userID), "actioned_by_user": person(reviewerID)])
    }
}
