/// The state that a thread has beyond that of a channel.
public struct ThreadDetails: Sendable, Equatable {
    /// HAS_THREAD, the flag of a message at which a thread was started.
    public static let starterFlag = 1 << 5
    /// The flag of a thread member who is one of the `followers`.
    static let followerFlag = 1 << 16

    public var createdAt: Timestamp
    /// The last change of `isArchived` or `idleMinutes`, or else the creation.
    public var changedAt: Timestamp
    /// Minutes without a message after which the thread is archived.
    public var idleMinutes = 1440
    public var isArchived = false
    /// Who last unarchived it. An active thread counts against their quota, or else against its starter's.
    public var unarchivedBy: UserID?
    /// Whether only moderators may write and unarchive.
    public var isLocked = false
    /// Whether every member of a private thread may add others.
    public var isInvitable = true
    /// Without deleted messages.
    public var messageCount = 0
    /// With deleted messages.
    public var totalSent = 0
    /// The members, each with the time of joining.
    public var members: [UserID: Timestamp] = [:]
    /// The members who joined as a plugin's staff. Their membership gives them no access.
    package var followers: Set<UserID> = []
    /// Who has left a plugin's private thread of their own accord, and may rejoin.
    package var leavers: Set<UserID> = []
    package var post: PostDetails?

    public init(createdAt: Timestamp) {
        self.createdAt = createdAt
        changedAt = createdAt
    }

    /// Whether a membership lets this person read a private thread.
    package func admits(_ userID: UserID) -> Bool { members[userID] != nil && !followers.contains(userID) }
}

extension Channel {
    /// Writes the fields of a thread member object, without braces.
    public func writeThreadMember(_ userID: UserID, to writer: inout JSONWriter) {
        writer.field("id", id)
        writer.field("user_id", userID)
        writer.field("join_timestamp", thread?.members[userID])
        writer.field("flags", thread?.followers.contains(userID) == true ? ThreadDetails.followerFlag : 0)
    }

    func writeThreadFields(_ thread: ThreadDetails, to writer: inout JSONWriter, reader: UserID?) {
        writer.field("guild_id", guildID)
        writer.field("name", name)
        writer.field("parent_id", parentID)
        writer.field("owner_id", ownerID)
        writer.field("rate_limit_per_user", slowmodeSeconds)
        writer.field("message_count", thread.messageCount)
        writer.field("total_message_sent", thread.totalSent)
        writer.field("member_count", thread.members.count)
        if let post = thread.post {
            writer.field("applied_tags", post.tags)
            writer.field("answer_id", post.answerID)
            writer.field("duplicate_of", post.duplicateOf)
            writer.field("closed", post.isClosed)
            writer.field("state", post.state.name)
        }
        writer.key("thread_metadata")
        writer.beginObject()
        writer.field("archived", thread.isArchived)
        writer.field("locked", thread.isLocked)
        writer.field("auto_archive_duration", thread.idleMinutes)
        writer.field("archive_timestamp", thread.changedAt)
        writer.field("create_timestamp", thread.createdAt)
        if kind == .privateThread { writer.field("invitable", thread.isInvitable) }
        writer.endObject()
        guard let reader, thread.members[reader] != nil else { return }
        writer.key("member")
        writer.beginObject()
        writeThreadMember(reader, to: &writer)
        writer.endObject()
    }
}

extension ThreadDetails {
    /// The minutes without a message after which a thread may be set to be archived.
    package static let idleChoices = [60, 1_440, 4_320, 10_080]
}

/// What a channel's new threads have, unless their starter says otherwise.
package struct ThreadDefaults: Sendable, Equatable {
    package var idleMinutes = 1_440
    package var slowmodeSeconds = 0

    package init() {}
}
