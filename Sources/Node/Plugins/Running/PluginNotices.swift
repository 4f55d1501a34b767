import FluxCore

/// The messages that the node sends in the name of a plugin's bot.
extension PluginServices {
    /// Tells the guild's owner why a plugin does not run. Throws if that is worth another try.
    func notifyOwner(of plugin: EnabledPlugin) async throws {
        let run = plugin.latestRun
        func body(of response: PluginAPI.Response) throws -> JSON {
            guard response.status != 503, response.status != 429 else { throw APIError.serviceUnavailable }
            return response.body
        }
        await shared.announcePlugin(run.pluginID, in: run.guildID)
        let guild = try body(of: await api.send(.get, "/guilds/\(run.guildID)", as: run.botID))
        let recipient: JSON = ["recipient_id": guild["owner_id"] ?? .null]
        let channel = try body(of: await api.send(.post, "/users/@me/channels", recipient, as: run.botID))
        if let channelID = channel["id"]?.snowflakeValue {
            let text =
                switch plugin.halt {
                case .paused, nil:
                    "This plugin was paused in your community because it keeps failing. You can read its errors and resume it here:"
                case .needsConsent:
                    "This plugin was updated and asks for more access to your community. It does not run until you allow that here:"
                case .needsSettings:
                    "This plugin was updated and needs a setting that your community has not filled in. It does not run until you do that here:"
                }
            let message: JSON = [
                "content": .string(
                    "\(text) <\(publicOrigin)/channels/\(run.guildID)/settings/plugins/\(run.pluginID)>"),
                "nonce": .string(plugin.notice), "enforce_nonce": true,
            ]
            _ = try body(of: await api.send(.post, "/channels/\(channelID)/messages", message, as: run.botID))
        }
        try await store.markNotified(plugin)
    }

    /// Tells a member that their command has failed, whether or not the handler has responded.
    func reportFailure(of interaction: [UInt8], as botID: UserID) async throws {
        let fields = try JSON.parse(interaction)
        let isAutocomplete = fields["type"]?.intValue == 4
        guard !isAutocomplete, let id = fields["id"]?.snowflakeValue, let token = fields["token"]?.stringValue else {
            return
        }
        let message: JSON = [
            "content":
                "Something went wrong. This community's administrators can see why in its settings, under Plugins.",
            "flags": 64,
        ]
        let response = try await api.send(
            .post, "/interactions/\(id)/\(token)/callback", ["type": 4, "data": message], as: botID)
        if response.status == 400 { try await api.send(.post, "/webhooks/\(botID)/\(token)", message, as: botID) }
    }
}
