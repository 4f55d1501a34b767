/// What a guild has set up for people who join it. The guild's `features` show which parts are on.
package struct NewMemberSettings: Sendable, Equatable {
    package static let featureNames: Set<String> = [
        "MEMBER_VERIFICATION_GATE_ENABLED", "MEMBER_VERIFICATION_MANUAL_APPROVAL", "GUILD_ONBOARDING",
        "WELCOME_SCREEN_ENABLED",
    ]

    package var screening = MemberScreening()
    package var onboarding = Onboarding()
    package var welcomeScreen = WelcomeScreen()

    package init() {}

    /// Reads the keys of `json`, as they are stored and exported. References to roles and channels are not checked.
    package init(_ reader: inout BodyReader) {
        _ = reader.part("member_verification") { (part: inout BodyReader) -> Void in
            screening.update(&part)
            screening.version = part.timestamp("version").value
        }
        _ = reader.part("onboarding") { (part: inout BodyReader) -> Void in
            onboarding.update(&part)
            if onboarding.ids.contains(Onboarding.unassigned) {
                part.refuse("prompts", code: "BASE_TYPE_REQUIRED", message: "Every prompt and option needs an id.")
            }
        }
        _ = reader.part("welcome_screen") { (part: inout BodyReader) -> Void in welcomeScreen.update(&part) }
    }

    package var json: JSON {
        [
            "member_verification": screening.json.overlaid(with: ["enabled": .bool(screening.isEnabled)]),
            "onboarding": onboarding.json,
            "welcome_screen": welcomeScreen.json.overlaid(with: ["enabled": .bool(welcomeScreen.isEnabled)]),
        ]
    }

    /// Returns a guild's features, with those of these settings as they stand.
    package func features(replacing known: [String]) -> [String] {
        let switches = [
            ("MEMBER_VERIFICATION_GATE_ENABLED", screening.isEnabled),
            ("MEMBER_VERIFICATION_MANUAL_APPROVAL", screening.needsApproval),
            ("GUILD_ONBOARDING", onboarding.isEnabled), ("WELCOME_SCREEN_ENABLED", welcomeScreen.isEnabled),
        ]
        let on = switches.filter(\.1).map(\.0)
        return known.filter { !Self.featureNames.contains($0) || on.contains($0) } + on.filter { !known.contains($0) }
    }
}

extension Guild {
    /// The feature of a guild that has asked for join messages. Its flags alone cannot say so, because their default is "on".
    package static let joinMessagesFeature = "JOIN_NOTIFICATIONS_ENABLED"
    /// The bit of `systemChannelFlags`.
    package static let suppressesJoinMessages = 1 << 0

    /// Where new members are announced, if anywhere.
    package var joinMessageChannelID: ChannelID? {
        features.contains(Self.joinMessagesFeature) && systemChannelFlags & Self.suppressesJoinMessages == 0
            ? systemChannelID : nil
    }

    /// Sets the flags on request, and with them whether new members are announced.
    package mutating func chooseSystemChannelFlags(_ flags: Int) {
        systemChannelFlags = flags
        if flags & Self.suppressesJoinMessages != 0 {
            features.removeAll { $0 == Self.joinMessagesFeature }
        } else if !features.contains(Self.joinMessagesFeature) {
            features.append(Self.joinMessagesFeature)
        }
    }
}
