import FluxCore
import FluxStore

extension DemoWriter {
    /// Allows public pages, and publishes a forum with all its posts.
    mutating func publish(_ forum: Channel, invite: String, at moment: Timestamp) {
        statements += [
            .allowPublicPages,
            .setPublication(Publication(publishedAt: moment, includesPast: true, inviteCode: invite), of: forum.id),
        ]
    }
}
