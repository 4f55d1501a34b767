import FluxCommands
import FluxCore

/// Showing and changing the welcome screen.
extension GuildState {
    mutating func showWelcomeScreen(to actor: ActingMember) throws(APIError) -> GuildPlan {
        if !newMembers.welcomeScreen.isEnabled { try actor.require(.manageGuild) }
        return GuildPlan(reply: reply(with: newMembers.welcomeScreen, to: actor))
    }

    mutating func updateWelcomeScreen(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require(.manageGuild)
        var (settings, reader) = (newMembers, request.reader)
        settings.welcomeScreen.update(&reader)
        try reader.finish()
        for (index, entry) in settings.welcomeScreen.channels.enumerated() where reader.has("welcome_channels") {
            let path = ["welcome_channels", String(index)]
            checkChannels([entry.channelID], known: [], at: path + ["channel_id"], &reader, actor)
            checkEmoji(entry.emoji, at: path + ["emoji_id"], &reader)
        }
        try reader.finish()
        return GuildPlan(changes: changes(to: settings), reply: reply(with: settings.welcomeScreen, to: actor))
    }

    /// It has only the channels that its reader can view.
    private mutating func reply(with stored: WelcomeScreen, to actor: ActingMember) -> CommandReply {
        var screen = stored
        let visible = visibility(of: actor.userID)
        screen.channels.removeAll { visible?.contains($0.channelID) != true }
        for index in screen.channels.indices { screen.channels[index].emoji = current(screen.channels[index].emoji) }
        return .ok { $0.json(screen.json) }
    }
}
