// Roles and channels of another server, in the shapes of the API. They keep their ids, and references are not checked.

private let number = 0...Int(Int32.max)

/// What an import may bring to one guild. Discord's own limits are not exact, and old guilds predate them.
/// A guild that is above one of `GuildLimits` works as usual, but cannot create more.
package enum ImportLimits {
    package static let channels = 1_000
    package static let roles = 500
    /// Of one channel.
    package static let overwrites = 1_000
    /// Of all channels together.
    package static let overwritesOfGuild = 50_000

    package static func rules(of trigger: ModerationRule.Trigger) -> Int { 2 * trigger.limit }
}

extension Role {
    /// Nil without an id or a name. The reader gathers the complaints.
    package init?(imported reader: inout BodyReader, guildID: GuildID) {
        guard let id = reader.require("id", reader.snowflake("id")),
            let name = reader.require("name", reader.string("name", length: 0...100))
        else { return nil }
        self.init(
            id: id, guildID: guildID, name: name, permissions: reader.permissions("permissions").value ?? [],
            color: reader.integer("color", in: 0...0xFF_FFFF).value ?? 0,
            position: reader.integer("position", in: number).value ?? 0, hoist: reader.bool("hoist").value ?? false,
            mentionable: reader.bool("mentionable").value ?? false)
        icon = reader.string("icon", length: 1...4_096).value
        unicodeEmoji = reader.string("unicode_emoji", length: 0...100).value
        _ = reader.part("colors") { (colors: inout BodyReader) -> Void in
            secondaryColor = colors.integer("secondary_color", in: 0...0xFF_FFFF).value
            tertiaryColor = colors.integer("tertiary_color", in: 0...0xFF_FFFF).value
        }
    }
}

extension Channel {
    /// Nil without an id, a name or a type. Every thread gets the details of a post, because only its parent tells whether it is one.
    package init?(imported reader: inout BodyReader, guildID: GuildID) {
        let kinds = ChannelKind.allCases.filter(\.isOfGuild).map(\.rawValue)
        guard let id = reader.require("id", reader.snowflake("id")),
            let name = reader.require("name", reader.string("name", length: 1...100)),
            let kind = reader.require("type", reader.choice("type", of: kinds)).flatMap(ChannelKind.init)
        else { return nil }
        self.init(id: id, kind: kind, guildID: guildID, name: name)
        position = reader.integer("position", in: number).value ?? 0
        topic = reader.string("topic", length: kind.isForum ? ForumSettings.guidelinesLength : 0...1_024).value
        forum?.read(&reader)
        parentID = reader.snowflake("parent_id").value
        nsfw = reader.bool("nsfw").value ?? false
        slowmodeSeconds = reader.integer("rate_limit_per_user", in: 0...21_600).value ?? 0
        threadDefaults.idleMinutes =
            reader.choice("default_auto_archive_duration", of: ThreadDetails.idleChoices).value ?? 1_440
        threadDefaults.slowmodeSeconds = reader.integer("default_thread_rate_limit_per_user", in: 0...21_600).value ?? 0
        bitrate = reader.integer("bitrate", in: 8_000...384_000).value ?? bitrate
        userLimit = reader.integer("user_limit", in: 0...(kind == .stage ? 10_000 : 99)).value ?? 0
        let listed = reader.parts(
            "permission_overwrites", count: 0...ImportLimits.overwrites, Overwrite.init(imported:))
        overwrites = listed.value?.compactMap(\.self) ?? []
        guard kind.isThread else { return }
        ownerID = reader.snowflake("owner_id").value
        var details = ThreadDetails(createdAt: id.timestamp)
        details.isArchived = true
        _ = reader.part("thread_metadata") { (metadata: inout BodyReader) -> Void in
            details = ThreadDetails(createdAt: metadata.timestamp("create_timestamp").value ?? id.timestamp)
            details.changedAt = metadata.timestamp("archive_timestamp").value ?? details.createdAt
            details.idleMinutes = metadata.choice("auto_archive_duration", of: ThreadDetails.idleChoices).value ?? 1_440
            details.isArchived = metadata.bool("archived").value ?? true
            details.isLocked = metadata.bool("locked").value ?? false
            details.isInvitable = metadata.bool("invitable").value ?? true
        }
        details.post = PostDetails(answerID: reader.snowflake("answer_id").value)
        details.post?.read(&reader)
        // Discord does not say why a post was archived, and years of old questions are no queue.
        let isClosed = (reader.bool("closed").value ?? true) && details.isArchived
        details.post?.isClosed = isClosed
        thread = details
    }
}

extension Overwrite {
    package init?(imported reader: inout BodyReader) {
        guard let id = reader.require("id", reader.snowflake("id")),
            let kind = reader.require("type", reader.choice("type", of: [0, 1]))
        else { return nil }
        self.init(
            id: id, kind: kind == 0 ? .role : .member, allow: reader.permissions("allow").value ?? [],
            deny: reader.permissions("deny").value ?? [])
    }

    /// What a channel has while its permissions are unknown.
    package static func closing(_ guildID: GuildID) -> Overwrite {
        Overwrite(id: guildID, kind: .role, allow: [], deny: .viewChannel)
    }
}

extension Guild {
    /// The feature of a guild that came by an import.
    package static let importedFeature = "IMPORTED"
}

extension User {
    /// Nobody can register a name with this sign. So a placeholder leaves its person's name free.
    package static let placeholderSign: Character = "~"

    /// Whether it stands for a person of an import, and cannot log in.
    package var isPlaceholder: Bool { !isBot && username.contains(Self.placeholderSign) }

    /// Whether it is an imported person or bot whose names went with the last guild that used them.
    package var isForgottenImport: Bool { username == "\(Self.placeholderSign)\(id)" }
}
