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
