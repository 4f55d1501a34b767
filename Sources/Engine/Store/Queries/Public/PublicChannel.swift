import FluxCore

/// A published channel, with what visitors see of its guild.
package struct PublicChannel: Sendable {
    package var id: ChannelID
    package var isForum: Bool
    package var name: String
    package var topic: String?
    package var tagNames: [Snowflake: String] = [:]
    /// Only posts and messages with a greater id are public.
    var afterID: Snowflake
    package var publishedAt: Timestamp
    /// Nil unless the invite is valid.
    package var inviteCode: String?
    package var guildID: GuildID
    package var guildName: String
    package var guildIcon: String?
    package var locale: String
}

/// A public post of a forum.
package struct PublicPost: Sendable {
    package var id: ChannelID
    /// Empty once its first message is gone.
    package var title: String
    package var tags: [Snowflake]
    package var isPinned: Bool
    package var answerID: MessageID?
    /// Counted up to the limit that the query was given.
    package var replyCount: Int
}

/// What visitors may know of a user.
package struct PublicUser: Sendable {
    /// Nil if it is withheld, the person has left, or the account is deleted.
    package var name: String?
    package var isDeleted: Bool
    package var isBot: Bool
    package var isMember: Bool
}

/// A public channel or post that a message mentions.
package struct PublicMention: Sendable {
    package var channelID: ChannelID
    package var channelName: String
    /// Nil for the channel itself.
    package var postTitle: String?
}

/// A post or an announcement in a sitemap.
package struct SitemapEntry: Sendable {
    /// The characters of an announcement that `text` holds.
    package static let textLength = 200

    package var id: Snowflake
    /// The post's title, or the beginning of the announcement.
    package var text: String
    package var modifiedAt: Timestamp
}
