/// Where a post stands in its forum's queue. The raw values are those of the function `post_state` in Postgres.
package enum PostState: Int, Sendable, CaseIterable {
    case needsReply, awaitsAuthor, answered, duplicate, closed

    /// Its name in the API.
    package var name: String {
        switch self {
        case .needsReply: "needs_reply"
        case .awaitsAuthor: "waiting"
        case .answered: "answered"
        case .duplicate: "duplicate"
        case .closed: "closed"
        }
    }

    /// Whether it follows from who wrote last.
    package var isOpen: Bool { self == .needsReply || self == .awaitsAuthor }
}

/// What a post, a thread of a forum, has beyond a thread. Its first message has the post's id, and is not among those counted.
package struct PostDetails: Sendable, Equatable {
    package static let tagLimit = 5
    static let pinnedFlag = 1 << 1

    package var tags: [Snowflake] = []
    package var isPinned = false
    /// The reply that is marked as the answer.
    package var answerID: MessageID?
    /// The post that has asked the same. It may have been deleted since, and a reader of this one may not see it.
    package var duplicateOf: ChannelID?
    /// Whether somebody has archived it, and not the passing of time. Unarchiving ends that.
    package var isClosed = false
    /// Whether another person than its author wrote last.
    package var awaitsAuthor = false

    package var state: PostState {
        if duplicateOf != nil { return .duplicate }
        if answerID != nil { return .answered }
        if isClosed { return .closed }
        return awaitsAuthor ? .awaitsAuthor : .needsReply
    }

    package init(tags: [Snowflake] = [], isPinned: Bool = false, answerID: MessageID? = nil) {
        (self.tags, self.isPinned, self.answerID) = (tags, isPinned, answerID)
    }

    /// Takes over `applied_tags`, `flags` and `duplicate_of`.
    package mutating func read(_ reader: inout BodyReader) {
        reader.snowflakes("applied_tags", count: 0...Self.tagLimit).apply(to: &tags, default: [])
        if let flags = reader.integer("flags", in: 0...Int(Int32.max)).value { isPinned = flags & Self.pinnedFlag != 0 }
        reader.snowflake("duplicate_of").apply(to: &duplicateOf)
    }
}

extension Channel {
    /// Nil unless this is a post.
    package var post: PostDetails? {
        get { thread?.post }
        set { thread?.post = newValue }
    }

    /// A post without the tags that its forum has removed. They stay in its row, so that a removal need not visit every post.
    package func keepingTags(of forum: ForumSettings) -> Channel {
        var kept = self
        kept.post?.tags.removeAll { forum.tag($0) == nil }
        return kept
    }
}
