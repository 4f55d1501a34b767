import FluxCore

/// A person's bookmarks, whether or not they can still read them. The reply to `UserOperation.savedMessages`.
public struct SavedMessages: TypedReply {
    /// One bookmark. Its JSON is the API's `save_data`.
    public struct Bookmark: TypedReply {
        public let channelID: ChannelID
        public let messageID: MessageID
        /// No two bookmarks of a person have the same, so it serves as the cursor of a page.
        public let savedAt: Timestamp
        /// When the person wants to be reminded of it.
        public package(set) var dueAt: Timestamp?

        package init(channelID: ChannelID, messageID: MessageID, savedAt: Timestamp) {
            (self.channelID, self.messageID, self.savedAt) = (channelID, messageID, savedAt)
        }

        public init(json: JSON) throws(MalformedReply) {
            channelID = try json.required("channel_id", \.snowflakeValue)
            messageID = try json.required("message_id", \.snowflakeValue)
            savedAt = try json.required("saved_at") { $0.stringValue.flatMap(Timestamp.init(iso8601:)) }
            dueAt = json["due_at"]?.stringValue.flatMap(Timestamp.init(iso8601:))
        }

        public var json: JSON {
            var object = JSONObject()
            object["channel_id"] = JSON(channelID)
            object["message_id"] = JSON(messageID)
            object["saved_at"] = .string(savedAt.iso8601)
            object["due_at"] = dueAt.map { .string($0.iso8601) }
            return .object(object)
        }
    }

    /// Status 400: the person has the most bookmarks that they can have.
    public static let fullCode = 30_074

    /// The last saved first.
    public let bookmarks: [Bookmark]
    /// Those whose messages the person does not want to see.
    public let blocked: Set<UserID>

    package init(bookmarks: [Bookmark], blocked: Set<UserID>) { (self.bookmarks, self.blocked) = (bookmarks, blocked) }

    public init(json: JSON) throws(MalformedReply) {
        bookmarks = try json.required("bookmarks", \.arrayValue).map(Bookmark.init(json:))
        blocked = Set(
            try json.required("blocked", \.arrayValue).map { id throws(MalformedReply) in
                try id.required(\.snowflakeValue)
            })
    }

    package var reply: CommandReply {
        .ok {
            $0.json(["bookmarks": .array(bookmarks.map(\.json)), "blocked": .array(blocked.sorted().map { JSON($0) })])
        }
    }
}
