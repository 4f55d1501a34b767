extension Schema {
    private static let screeningField = named(
        "ScreeningField",
        [
            "field_type": .choice("TERMS", "TEXT_INPUT", "PARAGRAPH", "MULTIPLE_CHOICE"), "label?": .string(1, 300),
            "description?": .nullable(.string(0, 300)), "placeholder?": .nullable(.string(0, 150)), "required?": .bool,
            "values?": .list(.string(1, 300), 1, 16), "choices?": .list(.string(1, 150), 1, 8),
            "response?": .either(.bool, .range(0, 7), .string(0, 1_000), .null),
        ])
    static let screening = named(
        "Screening",
        ["version": .nullable(.time), "description": .nullable(.text), "form_fields": .list(screeningField)]
    )
    static let screeningChange: Schema = [
        "enabled?": .bool, "description?": .nullable(.string(0, 300)), "form_fields?": .list(screeningField, 0, 6),
    ]
    static let screeningAnswers: Schema = ["version?": .nullable(.time), "form_fields": .list(screeningField, 0, 6)]
    static let joinRequest = named(
        "JoinRequest",
        [
            "id": .id, "guild_id": .id, "user_id": .id, "created_at": .time, "reviewed_at": .nullable(.time),
            "application_status": .choice("STARTED", "SUBMITTED", "REJECTED", "APPROVED"),
            "rejection_reason": .nullable(.text), "form_responses": .list(screeningField), "user?": .nullable(.user),
            "actioned_by_user?": .nullable(.user),
        ])

    private static let flatEmoji: Schema = ["emoji_id?": .nullable(.id), "emoji_name?": .nullable(.string(0, 100))]
    private static let promptOption = named(
        "OnboardingOption",
        .all(
            flatEmoji,
            [
                "id?": .id, "title": .string(1, 50), "description?": .nullable(.string(0, 100)),
                "emoji?": ["id?": .nullable(.id), "name?": .nullable(.string(0, 100)), "animated?": .bool],
                "role_ids?": .list(.id, 0, 50), "channel_ids?": .list(.id, 0, 50),
            ]))
    private static let prompt = named(
        "OnboardingPrompt",
        [
            "id?": .id, "title": .string(1, 100), "options": .list(promptOption, 1, 50), "type?": .choice(0, 1),
            "single_select?": .bool, "required?": .bool, "in_onboarding?": .bool,
        ])
    static let onboarding = named(
        "Onboarding",
        [
            "guild_id": .id, "enabled": .bool, "mode": .choice(0, 1), "prompts": .list(prompt),
            "default_channel_ids": .list(.id), "responses?": .list(.id),
        ])
    static let onboardingChange: Schema = [
        "enabled?": .bool, "mode?": .choice(0, 1), "prompts?": .list(prompt, 0, 15),
        "default_channel_ids?": .list(.id, 0, 500),
    ]

    private static let welcomeChannel = named(
        "WelcomeChannel", .all(flatEmoji, ["channel_id": .id, "description": .string(1, 50)]))
    static let welcomeScreen = named(
        "WelcomeScreen", ["description": .nullable(.text), "welcome_channels": .list(welcomeChannel)])
    static let welcomeScreenChange: Schema = [
        "enabled?": .bool, "description?": .nullable(.string(0, 140)), "welcome_channels?": .list(welcomeChannel, 0, 5),
    ]
}
