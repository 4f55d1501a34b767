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
