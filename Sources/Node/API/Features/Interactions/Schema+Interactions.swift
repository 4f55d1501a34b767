import FluxCore

extension Schema {
    static let translations = named("Translations", .nullable(.map(.text)))
    static let commandChoice = named(
        "CommandChoice",
        ["name": .string(1, 100), "name_localizations?": .translations, "value": .either(.string(0, 100), .number)])
    static let commandOption = named(
        "CommandOption",
        [
            "type": .range(1, 11), "name": .string(1, 32), "description": .string(1, 100),
            "name_localizations?": .translations, "description_localizations?": .translations, "required?": .bool,
            "autocomplete?": .bool, "choices?": .list(.commandChoice, 0, 25),
            "options?": .list(.reference("CommandOption"), 0, 25), "min_length?": .range(0, 6000),
            "max_length?": .range(1, 6000), "min_value?": .number, "max_value?": .number,
            "channel_types?": .list(.integer),
        ])
    static let commandEdit = named(
        "CommandEdit",
        [
            "name?": .string(1, 32), "description?": .string(0, 100), "name_localizations?": .translations,
            "description_localizations?": .translations, "options?": .list(.commandOption, 0, 25),
            "default_member_permissions?": .nullable(.permissions), "dm_permission?": .bool, "nsfw?": .bool,
            "contexts?": .nullable(.list(.range(0, 2))), "integration_types?": .list(.range(0, 1)),
        ])
    static let newCommand = named("NewCommand", .all(.commandEdit, ["name": .text, "type?": .range(1, 3)]))
    static let command = named(
        "Command", .all(.newCommand, ["id": .id, "application_id": .id, "guild_id?": .id, "version": .id]))
    static let commandRules = named(
        "CommandRules", ["permissions": .list(["id": .id, "type": .range(1, 3), "permission": .bool], 0, 100)])
    static let commandPermissions = named(
        "CommandPermissions", .all(.commandRules, ["id": .id, "application_id": .id, "guild_id": .id]))
    static let commandIndex = named(
        "CommandIndex",
        ["applications": .list(["id": .id, "name": .text, "bot": .user]), "application_commands": .list(.command)])
    static let interaction = named(
        "Interaction",
        [
            "type": .range(2, 5), "application_id": .id, "channel_id": .id, "message_id?": .id, "nonce?": .nonce,
            "locale?": .string(2, 10),
            "data": [
                "id?": .id, "options?": .list(.object), "target_id?": .id, "custom_id?": .text,
                "component_type?": .integer, "values?": .list(.text), "components?": .list(.object),
            ],
        ])
    static let interactionResponse = named(
        "InteractionResponse",
        [
            "type": .range(4, 9),
            "data?": .all(
                .newMessage,
                ["choices?": .list(.commandChoice, 0, 25), "custom_id?": .string(1, 100), "title?": .string(1, 45)]),
        ])
    static let interactionResult = named(
        "InteractionResult",
        [
            "interaction": [
                "id": .id, "type": .integer, "response_message_id?": .id, "response_message_loading?": .bool,
                "response_message_ephemeral?": .bool,
            ], "resource?": ["type": .integer, "message?": .message],
        ])
}

extension RouteDescription {
    static let interactions: [Self] = [
        Self("GET /applications/{application}/commands", "List global commands", answer: .list(.command)),
        Self(
            "PUT /applications/{application}/commands", "Replace global commands", body: .list(.newCommand),
            answer: .list(.command)),
        Self(
            "POST /applications/{application}/commands", "Create a global command", body: .newCommand,
            answers: [200: .command, 201: .command]),
        Self("GET /applications/{application}/commands/{command}", "Get a global command", answer: .command),
        Self(
            "PATCH /applications/{application}/commands/{command}", "Change a global command", body: .commandEdit,
            answer: .command),
        Self("DELETE /applications/{application}/commands/{command}", "Delete a global command"),
        Self("GET /applications/{application}/guilds/{guild}/commands", "List guild commands", answer: .list(.command)),
        Self(
            "PUT /applications/{application}/guilds/{guild}/commands", "Replace guild commands",
            body: .list(.newCommand), answer: .list(.command)),
        Self(
            "POST /applications/{application}/guilds/{guild}/commands", "Create a guild command", body: .newCommand,
            answers: [200: .command, 201: .command]),
        Self(
            "GET /applications/{application}/guilds/{guild}/commands/{command}", "Get a guild command", answer: .command
        ),
        Self(
            "PATCH /applications/{application}/guilds/{guild}/commands/{command}", "Change a guild command",
            body: .commandEdit, answer: .command),
        Self("DELETE /applications/{application}/guilds/{guild}/commands/{command}", "Delete a guild command"),
        Self(
            "GET /applications/{application}/guilds/{guild}/commands/permissions", "List command permissions",
            answer: .list(.commandPermissions)),
        Self(
            "GET /applications/{application}/guilds/{guild}/commands/{command}/permissions", "Get command permissions",
            answer: .commandPermissions),
        Self(
            "PUT /applications/{application}/guilds/{guild}/commands/{command}/permissions", "Set command permissions",
            body: .commandRules, answer: .commandPermissions),
        Self(
            "GET /guilds/{guild}/application-command-index", "List commands offered in a guild", answer: .commandIndex),
        Self(
            "GET /channels/{channel}/application-command-index", "List commands usable in a channel",
            answer: .commandIndex),
        Self("POST /interactions", "Begin an interaction", body: .interaction, takesFiles: true),
        Self(
            "POST /interactions/{interaction}/{token}/callback", "Answer an interaction",
            query: ["with_response?": .bool], body: .interactionResponse, takesFiles: true,
            answers: [200: .interactionResult, 204: nil]),
    ]
}
