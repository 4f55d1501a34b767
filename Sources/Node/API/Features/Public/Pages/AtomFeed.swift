import FluxCore
import FluxStore

/// A channel's newest posts or announcements (RFC 4287). Ids are addresses without words, so a rename makes no entry new.
struct AtomFeed {
    private var view: ChannelView
    private let origin: String

    init(_ view: ChannelView, origin: String) {
        (self.view, self.origin) = (view, origin)
        self.view.renderer.origin = origin
        self.view.renderer.coversSpoilers = false
    }

    /// - Parameter posts: those that the messages begin, in a forum.
    func render(_ messages: [Message], posts: [PublicPost]) -> Markup {
        let channel = view.channel
        let updated = messages.map { $0.editedAt ?? $0.createdAt }.max() ?? channel.publishedAt
        let entries = messages.map { message in entry(message, post: posts.first { $0.id == message.id }) }
        return """
            <?xml version="1.0" encoding="utf-8"?>
            <feed xmlns="http://www.w3.org/2005/Atom">
            <id>\(origin)/public/\(channel.id)</id>
            <title>\(channel.name) – \(channel.guildName)</title>
            <updated>\(updated.secondText)</updated>
            <link rel="self" type="application/atom+xml" href="\(origin + view.path)/feed.atom"/>
            <link rel="alternate" type="text/html" href="\(origin + view.path)"/>
            \(Markup(entries))</feed>

            """
    }

    private func entry(_ message: Message, post: PublicPost?) -> Markup {
        let tags: [Markup] = (post.map(view.tags) ?? []).map { #"<category term="\#($0)"/>"# }
        let path = post.map { view.path(of: $0) } ?? view.path(of: message)
        return """
            <entry>
            <id>\(origin)/public/\(view.channel.id)/\(message.id)</id>
            <title>\(post.map { view.words.title($0.title) } ?? view.title(of: message))</title>
            <link rel="alternate" type="text/html" href="\(origin + path)"/>
            <author><name>\(view.authorName(of: message))</name></author>
            <published>\(message.createdAt.secondText)</published>
            <updated>\((message.editedAt ?? message.createdAt).secondText)</updated>\(Markup(tags))
            <content type="html">\(view.body(of: message).source)</content>
            </entry>

            """
    }
}
