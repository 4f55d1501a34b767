/// What a post, a thread of a forum, has beyond a thread. Its first message has the post's id, and is not among those counted.
package struct PostDetails: Sendable, Equatable {
    package static let tagLimit = 5
    static let pinnedFlag = 1 << 1

    package var tags: [Snowflake] = []
    package var isPinned = false
    /// The reply that is marked as the answer.
    package var answerID: MessageID?

    package init(tags: [Snowflake] = [], isPinned: Bool = false, answerID: MessageID? = nil) {
        (self.tags, self.isPinned, self.answerID) = (tags, isPinned, answerID)
    }

    /// Takes over `applied_tags` and `flags`.
    package mutating func read(_ reader: inout BodyReader) {
        reader.snowflakes("applied_tags", count: 0...Self.tagLimit).apply(to: &tags, default: [])
        if let flags = reader.integer("flags", in: 0...Int(Int32.max)).value { isPinned = flags & Self.pinnedFlag != 0 }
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
