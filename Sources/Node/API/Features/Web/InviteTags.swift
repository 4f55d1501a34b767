import FluxCommands
import FluxCore

/// The Open Graph tags of an invite's page, from which other chats make their preview. They say no more than `GET /invites/{code}`.
public struct InviteTags: Sendable {
    private let services: Services
    private let origin: String

    public init(services: Services, publicOrigin: String) {
        self.services = services
        origin = publicOrigin
    }

    /// The tags for a path; nil unless it is that of a standing invite. The page works without them, so a failure is nil too.
    func html(for path: String) async -> String? {
        guard let code = path.wholeMatch(of: #//invite/([A-Za-z0-9]{1,32})/?/#).map({ String($0.1) }),
            let guildID = try? await services.directory.guild(ofInvite: code)
        else { return nil }
        let command = GuildCommand(caller: .nobody, operation: .invite(code: code, withCounts: false))
        guard let reply = try? await services.owners.perform(command, on: guildID),
            let guild = try? JSON.parse(reply.body)["guild"], let name = guild["name"]?.stringValue
        else { return nil }
        let description = guild["description"]?.stringValue ?? ""
        let tags = [
            ("type", "website"), ("site_name", "Flux"), ("url", "\(origin)/invite/\(code)"), ("title", name),
            ("description", description.isEmpty ? "You have been invited to join \(name)." : description),
            ("image", origin + (guild["icon"]?.stringValue.map { "/icons/\(guildID)/\($0).png" } ?? "/icon-192.png")),
        ]
        return tags.map { #"<meta property="og:\#($0)" content="\#(Self.escaped($1))" />"# }.joined()
            + #"<meta name="robots" content="noindex" />"#
    }

    /// By scalars, because a combining mark would hide a quote from a search for characters.
    private static func escaped(_ text: String) -> String {
        text.unicodeScalars.map { "&<>\"'".unicodeScalars.contains($0) ? "&#\($0.value);" : String($0) }.joined()
    }
}
