import FluxCore
import FluxStore

/// A greeting, a role menu and tickets in one channel of the demo. They post their buttons when a node first starts.
package struct DemoPlugins {
    /// Returns the statements that turn a plugin on. The role tells its guild, its bot and its position.
    package typealias Setup = @Sendable (_ plugin: String, _ settings: JSON, _ role: Role) throws -> [Statement]

    let guild: GuildID
    let channel: ChannelID
    let menu: [RoleID]
    let staff: RoleID
    /// The position of the guild's highest role.
    let topPosition: Int

    func statements(_ setup: Setup, at now: Timestamp, _ identifiers: inout ImportedIdentifiers) throws -> [Statement] {
        let buttons = JSON.array(menu.map { ["role": JSON($0)] })
        let plugins: KeyValuePairs<String, JSON> = [
            "tickets": ["channel": JSON(channel), "staff_role": JSON(staff)],
            "role-menus": ["menus": [["channel": JSON(channel), "roles": buttons]]],
            "greeting": ["channel": JSON(channel)],
        ]
        let moment = now.adding(seconds: -86_400)
        return try plugins.enumerated().flatMap { index, plugin in
            let role = Role(
                id: identifiers.next(at: moment), guildID: guild, name: "", permissions: [],
                position: topPosition + 1 + index, managed: true, botID: identifiers.next(at: moment))
            return try setup(plugin.key, plugin.value, role)
        }
    }
}
