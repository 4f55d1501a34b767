import FluxCommands
import FluxCore

/// Showing and changing the welcome screen.
extension NewMembers {
    func showWelcomeScreen(to actor: ActingMember, _ state: inout GuildState) throws(APIError) -> GuildPlan {
        if !settings.welcomeScreen.isEnabled { try actor.require(.manageGuild) }
        return GuildPlan(reply: reply(with: settings.welcomeScreen, to: actor, &state))
    }

    func updateWelcomeScreen(
        _ request: GuildRequest, _ actor: ActingMember, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        try actor.require(.manageGuild)
        var (settings, reader) = (self.settings, request.reader)
        settings.welcomeScreen.update(&reader)
        try reader.finish()
        for (index, entry) in settings.welcomeScreen.channels.enumerated() where reader.has("welcome_channels") {
            let path = ["welcome_channels", String(index)]
            checkChannels([entry.channelID], known: [], at: path + ["channel_id"], &reader, actor, &state)
            state.expressions.checkEmoji(entry.emoji, at: path + ["emoji_id"], &reader)
        }
        try reader.finish()
        return GuildPlan(
            changes: changes(to: settings, state), reply: reply(with: settings.welcomeScreen, to: actor, &state))
    }

    /// It has only the channels that its reader can view.
    private func reply(with stored: WelcomeScreen, to actor: ActingMember, _ state: inout GuildState) -> CommandReply {
        var screen = stored
        let visible = state.visibility(of: actor.userID)
        screen.channels.removeAll { visible?.contains($0.channelID) != true }
        for index in screen.channels.indices {
            screen.channels[index].emoji = state.expressions.current(emoji: screen.channels[index].emoji)
        }
        return .ok { $0.json(screen.json) }
    }
}
