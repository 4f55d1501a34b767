import FluxCore
import FluxStore

/// The demo's rules, onboarding, welcome screen and applications.
struct DemoNewMembers {
    let channels: [String: ChannelID]
    let people: [String: UserID]
    let now: Timestamp

    /// The statements that follow those of a guild.
    func statements(for stored: Guild, invite: String, _ identifiers: inout ImportedIdentifiers) throws -> [Statement] {
        var guild = stored
        let role = Role(
            id: identifiers.next(at: now), guildID: guild.id, name: "Drivers", permissions: [], position: 1,
            mentionable: true)
        var statements: [Statement] = []
        let json: JSON
        switch invite {
        case "larchhut":
            json = hutClub(drivers: role.id, &identifiers)
            statements.append(.insertRole(role))
        case "paperpress": json = press
        default: return []
        }
        var reader = BodyReader(json)
        let settings = NewMemberSettings(&reader)
        if settings.screening.needsApproval, let applicant = people["bea"] {
            var answers = BodyReader([
                "form_fields": [["response": true], ["response": "Labels for the hut's jam."], ["response": 0]]
            ])
            let request = GuildJoinRequest(
                id: identifiers.next(at: now.adding(seconds: -3_600)), guildID: guild.id, userID: applicant,
                status: .submitted, responses: settings.screening.readApplication(&answers))
            reader.merge(answers)
            statements.append(.putJoinRequest(request))
        }
        try reader.finish()
        guild.features = settings.features(replacing: guild.features)
        guild.chooseSystemChannelFlags(0)
        return statements + [.updateGuild(guild), .putNewMemberSettings(settings, of: guild.id)]
    }

    private func hutClub(drivers: RoleID, _ identifiers: inout ImportedIdentifiers) -> JSON {
        func ids(_ names: [String]) -> JSON { JSON(ids: names.compactMap { channels[$0] }) }
        func option(_ emoji: JSON, _ title: JSON, _ names: [String], roles: [RoleID] = []) -> JSON {
            [
                "id": JSON(identifiers.next(at: now)), "emoji_name": emoji, "title": title, "channel_ids": ids(names),
                "role_ids": JSON(ids: roles),
            ]
        }
        func entry(_ emoji: JSON, _ text: JSON, _ name: String) -> JSON {
            ["emoji_name": emoji, "description": text, "channel_id": channels[name].map { JSON($0) } ?? .null]
        }
        let interests = [
            option("🥾", "Tours", ["saturday-tour", "route-reports", "gear-swap"]),
            option("🔧", "Looking after the hut", ["repairs", "weather-station"]),
            option("🍲", "Cooking", ["recipes"]), option("📷", "Photography", ["photographs"]),
        ]
        let lifts = [option("🚗", "Yes, mention me", [], roles: [drivers]), option("🚌", "I take the bus", [])]
        let prompts: JSON = [
            ["id": JSON(identifiers.next(at: now)), "title": "What brings you here?", "options": .array(interests)],
            [
                "id": JSON(identifiers.next(at: now)), "title": "Can you give others a lift?",
                "options": .array(lifts), "single_select": true,
            ],
        ]
        let starts = [
            entry("👋", "Read how the hut works", "welcome"), entry("📌", "See the next dates", "notice-board"),
            entry("☕", "Say hello", "small-talk"),
        ]
        return [
            "member_verification": form([
                ["field_type": "TERMS", "values": ["Be kind.", "Say where you are going.", "Leave dry wood behind."]]
            ]),
            "onboarding": [
                "enabled": true, "prompts": prompts,
                "default_channel_ids": ids(["welcome", "notice-board", "small-talk", "Lounge"]),
            ],
            "welcome_screen": [
                "enabled": true, "description": "Boots off, the stove is on.", "welcome_channels": .array(starts),
            ],
        ]
    }

    private var press: JSON {
        let fields: JSON = [
            ["field_type": "TERMS", "values": ["Clean the rollers.", "Put the type back in its drawer."]],
            ["field_type": "PARAGRAPH", "label": "What would you like to print?"],
            ["field_type": "MULTIPLE_CHOICE", "label": "Have you set type before?", "choices": ["No", "Yes"]],
        ]
        return ["member_verification": form(fields)]
    }

    private func form(_ fields: JSON) -> JSON {
        ["enabled": true, "version": .string(now.iso8601), "form_fields": fields]
    }
}
