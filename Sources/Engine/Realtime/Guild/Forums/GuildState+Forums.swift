import FluxCore

/// The settings of forums.
extension GuildState {
    func forum(of post: Channel) -> ForumSettings? { post.parentID.flatMap { channels[$0]?.forum } }

    /// Reads a forum's own fields. A tag whose id the forum does not know is new.
    func readForum(of channel: inout Channel, _ reader: inout BodyReader, _ request: GuildRequest) throws(APIError) {
        guard let old = channel.forum else { return }
        var forum = old
        forum.read(&reader)
        var known = Set(old.tags.map(\.id))
        for (index, tag) in forum.tags.enumerated() {
            check(tag.emoji, was: old.tag(tag.id)?.emoji, at: ["available_tags", String(index)], &reader)
            if known.remove(tag.id) == nil { forum.tags[index].id = try request.mint() }
        }
        check(forum.defaultReaction, was: old.defaultReaction, at: ["default_reaction_emoji"], &reader)
        channel.forum = forum
        guard reader.errors.isEmpty else { return }
        guard Set(forum.tags.map(\.name)).count == forum.tags.count else {
            throw APIError(status: 400, code: 40061, message: "Tag names must be unique")
        }
        guard !forum.requiresTag || forum.tags.contains(where: { !$0.isModerated }) else {
            throw APIError(
                status: 400, code: 40066, message: "There are no tags available that can be set by non-moderators")
        }
    }

    /// Takes the tags that a forum no longer has from its posts. Clients hold only the active ones.
    mutating func removeDeletedTags(of channel: Channel) -> [GuildEvent] {
        guard let forum = channel.forum else { return [] }
        var events: [GuildEvent] = []
        for id in threads.posts.sorted() {
            guard let old = threads[id], old.parentID == channel.id else { continue }
            let post = old.keepingTags(of: forum)
            guard post.post?.tags != old.post?.tags else { continue }
            threads.modify(id) { $0 = post }
            guard threads.active.contains(id) else { continue }
            events.append(GuildEvent(.threadUpdate, audience: .viewers(of: channel.id)) { post.write(to: &$0) })
        }
        return events
    }

    /// A custom emoji that has been deleted may stay, so that the rest can be edited.
    func check(_ emoji: ForumEmoji?, was old: ForumEmoji?, at path: [String], _ reader: inout BodyReader) {
        guard emoji != old else { return }
        switch emoji {
        case .standard(let name)? where !Emoji(id: nil, name: name).isStandard:
            reader.errors.add(path + ["emoji_name"], code: "EMOJI_INVALID", message: "Not an emoji.")
        case .custom(let id)? where emojis[id] == nil:
            reader.errors.add(path + ["emoji_id"], code: "EMOJI_INVALID", message: "Not an emoji of this guild.")
        default: break
        }
    }
}
