import FluxCore
import FluxStore

extension DemoWriter {
    mutating func forumSettings(founded: Timestamp) -> ForumSettings {
        var forum = ForumSettings()
        forum.defaultReaction = .standard("👍")
        for (name, emoji) in DemoCommunity.forumTags {
            forum.tags.append(ForumTag(id: identifiers.next(at: founded), name: name, emoji: .standard(emoji)))
        }
        return forum
    }

    /// The posts of the last week are active.
    mutating func writePosts(in forum: Channel, _ scribe: DemoHistoryWriter) async throws {
        var posts: [Channel] = []
        for source in DemoCommunity.posts {
            let talk = try Talk(source.talk, at: now)
            let id = identifiers.next(at: talk.lines.first?.at ?? now)
            let speakers = Set(talk.lines.map(\.speaker))
            let messages = try await write(talk, scribe, in: id, isPost: true, readers: speakers.sorted(), unread: 0)
            guard let first = messages.first, let last = messages.last else { continue }
            var thread = ThreadDetails(createdAt: first.createdAt)
            (thread.messageCount, thread.totalSent, thread.idleMinutes) = (
                messages.count - 1, messages.count - 1, 10_080
            )
            let idleAt = last.createdAt.adding(seconds: Int64(thread.idleMinutes) * 60)
            if idleAt < now, !source.isPinned { (thread.isArchived, thread.changedAt) = (true, idleAt) }
            thread.post = PostDetails(
                tags: forum.forum?.tags.filter { source.tags.contains($0.name) }.map(\.id) ?? [],
                isPinned: source.isPinned,
                answerID: source.answer.map { messages[$0].id })
            var post = Channel(
                id: id, kind: .publicThread, guildID: forum.guildID, name: source.title, parentID: forum.id,
                ownerID: first.authorID, lastMessageID: last.id)
            post.thread = thread
            posts.append(post)
            statements += [.insertChannel(post), .putThread(post)]
            statements += messages.map { .insertThreadMember($0.authorID, of: id, at: $0.createdAt) }
        }
        statements += Statement.importPosts(posts)
    }
}
