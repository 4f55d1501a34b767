/// The terms on which visitors read a channel.
package struct Publication: Sendable, Equatable {
    package var publishedAt: Timestamp
    /// Whether what was written before `publishedAt` is public too.
    package var includesPast = false
    /// The invite that the pages link to, while it is valid.
    package var inviteCode: String?

    package init(publishedAt: Timestamp, includesPast: Bool = false, inviteCode: String? = nil) {
        self.publishedAt = publishedAt
        self.includesPast = includesPast
        self.inviteCode = inviteCode
    }

    package var json: JSON {
        [
            "published_at": .string(publishedAt.iso8601), "include_past": .bool(includesPast),
            "invite_code": inviteCode.map(JSON.string) ?? .null,
        ]
    }
}

extension ChannelKind {
    /// Whether channels of this kind can have public pages.
    package var isPublishable: Bool { isForum || self == .news }
}
