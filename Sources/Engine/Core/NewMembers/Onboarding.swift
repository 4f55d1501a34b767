/// The questions whose answers give members roles, and choose the channels of their sidebar.
package struct Onboarding: Sendable, Equatable {
    package static let promptLimit = 15
    package static let optionLimit = 50
    /// Roles and channels of all options together.
    package static let referenceLimit = 5_000
    /// The id of a prompt or option that came without one.
    static let unassigned = Snowflake(0)

    package struct Prompt: Sendable, Equatable {
        package var id: Snowflake
        package var title: String
        package var options: [Option]
        /// 0: buttons, 1: a dropdown.
        var type: Int
        var isSingleSelect: Bool
        var isRequired: Bool
        /// Whether it is asked on joining. The others are only under Channels & Roles.
        var isAskedOnJoining: Bool
    }

    package struct Option: Sendable, Equatable {
        package var id: Snowflake
        var title: String
        var description: String
        package var emoji: Emoji?
        package var roleIDs: [RoleID]
        package var channelIDs: [ChannelID]
    }

    package var isEnabled = false
    package var prompts: [Prompt] = []
    package var defaultChannelIDs: [ChannelID] = []
    /// Stored for bots. Discord counts channels by it, for a minimum that Flux does not have.
    var mode = 0

    package var options: [Option] { prompts.flatMap(\.options) }
    package var roleIDs: Set<RoleID> { Set(options.flatMap(\.roleIDs)) }
    package var channelIDs: Set<ChannelID> { Set(options.flatMap(\.channelIDs) + defaultChannelIDs) }
    var ids: [Snowflake] { prompts.map(\.id) + options.map(\.id) }

    package var json: JSON {
        [
            "prompts": .array(prompts.map(\.json)), "default_channel_ids": JSON(ids: defaultChannelIDs),
            "enabled": .bool(isEnabled), "mode": JSON(mode),
        ]
    }

    /// Takes the fields of a PUT, with the ids that it names. `assignIDs` follows.
    package mutating func update(_ reader: inout BodyReader) {
        reader.bool("enabled").apply(to: &isEnabled, default: false)
        reader.choice("mode", of: [0, 1]).apply(to: &mode, default: 0)
        reader.snowflakes("default_channel_ids", count: 0...500).apply(to: &defaultChannelIDs, default: [])
        reader.parts("prompts", count: 0...Self.promptLimit) { Prompt(&$0) }.apply(to: &prompts, default: [])
        if options.reduce(0, { $0 + $1.roleIDs.count + $1.channelIDs.count }) > Self.referenceLimit {
            reader.refuse(
                "prompts", code: "BASE_TYPE_MAX_LENGTH",
                message: "The options together may name \(Self.referenceLimit) roles and channels.")
        }
    }

    /// Keeps the ids of what was there before, because members' answers refer to them, and mints the others. Libraries send no ids or
    /// made-up ones, so an equal title counts as the same too.
    package mutating func assignIDs(from old: Onboarding, mint: () throws(APIError) -> Snowflake) throws(APIError) {
        var unused = Set(old.ids)
        let named = Set(ids)
        func id(_ given: Snowflake, sameTitle: [Snowflake]) throws(APIError) -> Snowflake {
            let known = unused.contains(given) ? given : sameTitle.first { unused.contains($0) && !named.contains($0) }
            if let known, let id = unused.remove(known) { return id }
            return try mint()
        }
        for index in prompts.indices {
            var prompt = prompts[index]
            prompt.id = try id(prompt.id, sameTitle: old.prompts.filter { $0.title == prompt.title }.map(\.id))
            let former = old.prompts.first { $0.id == prompt.id }?.options ?? []
            for (place, option) in prompt.options.enumerated() {
                prompt.options[place].id = try id(
                    option.id, sameTitle: former.filter { $0.title == option.title }.map(\.id))
            }
            prompts[index] = prompt
        }
    }

    /// Reads a member's answers, and returns the chosen options.
    package func readResponses(_ reader: inout BodyReader) -> [Option] {
        let key = "onboarding_responses"
        let ids = Set(reader.snowflakes(key, count: 0...Self.promptLimit * Self.optionLimit).value ?? [])
        let chosen = options.filter { ids.contains($0.id) }
        if chosen.count < ids.count {
            reader.refuse(key, code: "BASE_TYPE_CHOICES", message: "The questions have changed. Read them again.")
        }
        for prompt in prompts where !reader.hasErrors {
            let count = prompt.options.count { ids.contains($0.id) }
            if prompt.isSingleSelect, count > 1 {
                reader.refuse(key, code: "BASE_TYPE_MAX_LENGTH", message: "Choose only 1 answer to: \(prompt.title)")
            } else if prompt.isRequired, prompt.isAskedOnJoining, count == 0 {
                reader.refuse(key, code: "BASE_TYPE_REQUIRED", message: "Choose an answer to: \(prompt.title)")
            }
        }
        return chosen
    }
}

extension Onboarding.Prompt {
    init(_ reader: inout BodyReader) {
        id = reader.json("id").value?.snowflakeValue ?? Onboarding.unassigned
        title = reader.require("title", reader.name("title", 1...100)) ?? ""
        let listed = reader.parts("options", count: 1...Onboarding.optionLimit) { Onboarding.Option(&$0) }
        options = reader.require("options", listed) ?? []
        type = reader.choice("type", of: [0, 1]).value ?? 0
        isSingleSelect = reader.bool("single_select").value ?? false
        isRequired = reader.bool("required").value ?? false
        isAskedOnJoining = reader.bool("in_onboarding").value ?? true
    }

    package var json: JSON {
        [
            "id": JSON(id), "title": .string(title), "options": .array(options.map(\.json)), "type": JSON(type),
            "single_select": .bool(isSingleSelect), "required": .bool(isRequired),
            "in_onboarding": .bool(isAskedOnJoining),
        ]
    }
}

extension Onboarding.Option {
    init(_ reader: inout BodyReader) {
        id = reader.json("id").value?.snowflakeValue ?? Onboarding.unassigned
        title = reader.require("title", reader.name("title", 1...50)) ?? ""
        description = reader.string("description", length: 0...100).value ?? ""
        // A request has the flat keys, and what was read from a response has the object.
        let nested = reader.part("emoji") { $0.emoji(prefix: "") }
        emoji = reader.emoji(prefix: "emoji_") ?? nested.value.flatMap(\.self)
        roleIDs = reader.snowflakes("role_ids", count: 0...50).value ?? []
        channelIDs = reader.snowflakes("channel_ids", count: 0...50).value ?? []
    }

    var json: JSON {
        let shown: JSON = [
            "id": emoji?.id.map { JSON($0) } ?? .null, "name": emoji.map { .string($0.name) } ?? .null,
            "animated": .bool(emoji?.animated ?? false),
        ]
        return [
            "id": JSON(id), "title": .string(title), "description": .string(description), "emoji": shown,
            "role_ids": JSON(ids: roleIDs), "channel_ids": JSON(ids: channelIDs),
        ]
    }
}

extension Member {
    /// Bits of `flags`.
    package static let completedOnboarding = 1 << 1
    package static let startedOnboarding = 1 << 3

    /// Whether the member may only read: during a time-out, and until they accept the rules.
    package func isReadOnly(at now: Timestamp) -> Bool { pending || isTimedOut(at: now) }
}

extension Permissions {
    /// Power over other members or the guild. Nobody gets a role with one of these by answering a question.
    package static let elevated = moderating.union([
        .administrator, .manageChannels, .manageRoles, .manageWebhooks, .manageNicknames, .manageThreads, .manageEvents,
        .manageGuildExpressions, .viewAuditLog, .viewGuildInsights, .mentionEveryone, .pinMessages, .muteMembers,
        .deafenMembers, .moveMembers, .publishChannels,
    ])
}

extension JSON {
    package init(ids: [Snowflake]) { self = .array(ids.map { JSON($0) }) }
}
