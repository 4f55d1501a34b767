import FluxCore
import HTTPTypes

/// The routes that a personal token opens (docs/api/other-clients.md). It is refused wherever this file does not allow it.
///
/// Allow no route that shows or changes how an account is protected, makes something that acts for it later, or administers the server.
extension Route {
    /// Each stands for the paths below it too.
    private static let openTrees: Set<Substring> = [
        "/auth/logout", "/channels", "/gifs", "/guilds", "/interactions", "/invites", "/public-pages", "/read-states",
        "/soundboard-default-sounds", "/stage-instances", "/sticker-packs", "/stickers", "/users/{user}", "/voice",
        "/users/@me/channels", "/users/@me/connections", "/users/@me/guilds", "/users/@me/join-request-guilds",
        "/users/@me/mentions", "/users/@me/messages", "/users/@me/notes", "/users/@me/relationships",
        "/users/@me/reminders", "/users/@me/drafts", "/users/@me/keyword-hits", "/attachments",
        "/users/@me/saved-messages", "/users/@me/settings", "/users/@me/uploads",
    ]

    /// The exceptions within those. Webhooks, followers and plugins outlast the token, a stream key is a credential, and a move hands out roles and authors' messages.
    private static let closedTrees: Set<Substring> = [
        "/channels/{channel}/webhooks", "/channels/{channel}/followers", "/guilds/{guild}/webhooks",
        "/guilds/{guild}/bridge", "/guilds/{guild}/import", "/guilds/{guild}/imported-authors",
        "/guilds/{guild}/author-claims", "/guilds/{guild}/plugins",
        "/channels/{channel}/stream-key", "/channels/{channel}/encoder", "/guilds/{guild}/deleted",
        "/guilds/{guild}/undos", "/guilds/{guild}/suspensions", "/guilds/{guild}/holds",
        "/guilds/{guild}/confirmation", "/guilds/{guild}/restore", "/guilds/{guild}/purge",
    ]

    /// Besides every GET.
    private static let reading: Set<String> = [
        "POST /auth/logout", "POST /channels/events", "POST /guilds/{guild}/permissions/preview",
        "POST /guilds/{guild}/permissions/view-as", "POST /attachments/refresh-urls",
    ]

    /// Besides all below `/users`. The handlers of the first four ask for more for a guild's channel or somebody else's message.
    private static let chatting: Set<String> = [
        "PATCH /channels/{channel}", "DELETE /channels/{channel}",
        "PATCH /channels/{channel}/messages/{message}", "DELETE /channels/{channel}/messages/{message}",
        "POST /channels/{channel}/messages", "POST /channels/{channel}/typing", "POST /channels/{channel}/uploads",
        "POST /channels/{channel}/messages/{message}/ack", "POST /read-states/ack-bulk",
        "POST /channels/{channel}/messages/{message}/reports",
        "PUT /channels/{channel}/messages/{message}/reactions/{emoji}/{user}",
        "PUT /channels/{channel}/polls/{message}/answers/@me", "POST /channels/{channel}/polls/{message}/expire",
        "POST /channels/{channel}/threads", "POST /channels/{channel}/messages/{message}/threads",
        "POST /channels/{channel}/send-soundboard-sound", "PUT /channels/{channel}/stream-preview",
        "POST /channels/{channel}/call/ring", "POST /channels/{channel}/call/stop-ringing",
        "POST /interactions", "POST /invites/{code}", "PUT /guilds/{guild}/onboarding-responses",
        "PUT /guilds/{guild}/requests/@me", "DELETE /guilds/{guild}/requests/@me",
        "PUT /guilds/{guild}/scheduled-events/{event}/users/@me",
        "DELETE /guilds/{guild}/scheduled-events/{event}/users/@me",
    ]

    /// These are chatting for the user `@me`, and moderating for any other.
    private static let chattingForOneself: Set<String> = [
        "DELETE /channels/{channel}/messages/{message}/reactions/{emoji}/{user}",
        "PUT /channels/{channel}/recipients/{user}", "DELETE /channels/{channel}/recipients/{user}",
        "PUT /channels/{channel}/thread-members/{user}", "POST /channels/{channel}/thread-members/{user}",
        "DELETE /channels/{channel}/thread-members/{user}", "PATCH /guilds/{guild}/members/{user}",
        "PATCH /guilds/{guild}/members/{user}/nick", "PATCH /guilds/{guild}/voice-states/{user}",
    ]

    /// The handler that changes a guild refuses a new owner likewise.
    private static let deletingGuild: Set<String> = ["DELETE /guilds/{guild}", "POST /guilds/{guild}/delete"]

    /// The least that a personal token needs here; nil if none is accepted.
    /// - Parameter user: the segment `{user}` of the request's path.
    func tokenAccess(user: Substring?) -> TokenAccess? {
        guard takesPersonalToken else { return nil }
        let name = "\(method.rawValue) \(path)"
        if method == .get || Self.reading.contains(name) { return .read }
        if path.hasPrefix("/users/") || Self.chatting.contains(name) { return .chat }
        if Self.chattingForOneself.contains(name), user.flatMap({ PercentEncoding.decode($0) }) == "@me" {
            return .chat
        }
        return Self.deletingGuild.contains(name) ? .full : .moderate
    }

    var takesPersonalToken: Bool {
        guard access == .user || access == .person else { return false }
        // Its handler refuses the fields with which a person logs in.
        if path == "/users/@me" { return true }
        var tree = path[...]
        while !Self.openTrees.contains(tree) {
            guard !Self.closedTrees.contains(tree), let slash = tree.lastIndex(of: "/") else { return false }
            tree = tree[..<slash]
        }
        return true
    }
}
