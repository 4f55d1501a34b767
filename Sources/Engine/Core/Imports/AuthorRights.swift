/// What an imported author had in their guild, or what a claim has given a member of it.
package struct AuthorRights: Sendable, Equatable {
    package var authorID: UserID
    package var roles: [RoleID] = []
    package var nick: String?
    package var timedOutUntil: Timestamp?
    /// The private threads that they were in.
    package var threads: [ChannelID] = []
    /// Their own overwrites. A guild knows them by the author's id, so only its reply lists them.
    package var overwrites: [ChannelID: Overwrite] = [:]
    /// Whether they were a member at the last import, and need no invite.
    package var isMember = false

    package init(authorID: UserID) { self.authorID = authorID }

    /// Reads `json`; nil for anything else.
    package init?(json: JSON) {
        guard let id = json["author_id"]?.snowflakeValue else { return nil }
        authorID = id
        roles = json.elements("roles").compactMap(\.snowflakeValue)
        nick = json["nick"]?.stringValue
        timedOutUntil = json["timed_out_until"]?.stringValue.flatMap { Timestamp(iso8601: $0) }
        threads = json.elements("threads").compactMap(\.snowflakeValue)
        isMember = json["is_member"] == true
        for entry in json.elements("overwrites") {
            var reader = BodyReader(entry)
            if let channel = entry["channel_id"]?.snowflakeValue { overwrites[channel] = Overwrite(imported: &reader) }
        }
    }

    /// Takes what Discord says about a member.
    package mutating func take(member: JSON) {
        roles = member.elements("roles").compactMap(\.snowflakeValue)
        nick = member["nick"]?.stringValue.flatMap { $0.isEmpty ? nil : String($0.unicodeScalars.prefix(32)) }
        timedOutUntil = member["communication_disabled_until"]?.stringValue.flatMap { Timestamp(iso8601: $0) }
        // Who has not accepted the rules yet comes in like a stranger.
        isMember = member["pending"] != true
    }

    package var json: JSON {
        let listed = overwrites.sorted { $0.key < $1.key }.map { channel, overwrite in
            JSON.written { overwrite.write(to: &$0) }.overlaid(with: ["channel_id": JSON(channel)])
        }
        return [
            "author_id": JSON(authorID), "roles": .array(roles.map { JSON($0) }),
            "nick": nick.map(JSON.string) ?? .null,
            "timed_out_until": timedOutUntil.map { .string($0.iso8601) } ?? .null,
            "threads": .array(threads.map { JSON($0) }), "overwrites": .array(listed), "is_member": .bool(isMember),
        ]
    }
}
