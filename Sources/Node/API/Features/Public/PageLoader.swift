import FluxCore
import FluxSecurity
import FluxStore
import NIOCore

/// Reads what a page shows, and has it rendered.
struct PageLoader: Sendable {
    private static let postsPerPage = 30
    private static let repliesPerPage = 50
    private static let announcementsPerPage = 20
    private static let feedEntries = 20
    /// A page ends early once its messages have this much text.
    private static let textBudget = 128 << 10
    /// The users, and the channels, whose mentions one page resolves. Further ones stay nameless.
    private static let mentionLimit = 200

    let content: PublicContent
    let layout: PageLayout

    /// The page, and the subjects whose changes outdate it.
    func load(_ path: PagePath) async throws -> (page: Page, subjects: [Snowflake]) {
        var subjects: Set = [PublicChanges.settings]
        let page = try await load(path, &subjects)
        return (page, Array(subjects))
    }

    private func load(_ path: PagePath, _ subjects: inout Set<Snowflake>) async throws -> Page {
        func find(_ id: ChannelID) async throws -> PublicChannel? {
            let channel = try await content.channel(id)
            subjects.insert(channel?.guildID ?? id)
            return channel
        }
        switch path {
        case .robots:
            return try await content.isEnabled() ? Page(Sitemaps(origin: layout.origin).robots, "text/plain") : .missing
        case .sitemapIndex:
            let sitemaps = try await content.sitemaps()
            subjects.formUnion([PublicChanges.publications] + sitemaps.map(\.guildID))
            return sitemaps.isEmpty
                ? .missing : Page(Sitemaps(origin: layout.origin).index(sitemaps), "application/xml")
        case .sitemap(let id, let after):
            guard let channel = try await find(id) else { return .missing }
            subjects.insert(id)
            let entries = try await content.sitemap(of: channel, after: after)
            // A post's title goes with its first message, whose changes name only the post.
            if channel.isForum { subjects.formUnion(entries.map(\.id)) }
            let isFirst = after.rawValue == 0
            guard isFirst || !entries.isEmpty else { return .missing }
            return Page(Sitemaps(origin: layout.origin).list(entries, of: channel, isFirst: isFirst), "application/xml")
        case .channel(let id, let before):
            guard let channel = try await find(id) else { return .missing }
            return try await list(channel, before: before, &subjects)
        case .feed(let id):
            guard let channel = try await find(id) else { return .missing }
            return try await feed(channel, &subjects)
        case .item(let id, let item, let after):
            guard let channel = try await find(id) else { return .missing }
            subjects.insert(channel.isForum ? item : id)
            return channel.isForum
                ? try await post(item, in: channel, after: after, &subjects)
                : try await announcement(item, in: channel, &subjects)
        case .files(let id, let item, let message):
            guard let channel = try await find(id) else { return .missing }
            subjects.insert(channel.isForum ? item : id)
            let post = channel.isForum ? try await content.post(item, in: channel, countingUpTo: 0) : nil
            guard channel.isForum ? post != nil : item == message,
                let found = try await content.messages([message], of: post, in: channel).first
            else { return .missing }
            return .files(found.channelID, found.attachments)
        }
    }

    private func list(_ channel: PublicChannel, before: Snowflake?, _ subjects: inout Set<Snowflake>) async throws
        -> Page
    {
        subjects.insert(channel.id)
        guard channel.isForum else {
            let found = try await content.announcements(
                in: channel, before: before, limit: Self.announcementsPerPage + 1)
            let messages = Self.fitting(found.prefix(Self.announcementsPerPage))
            guard before == nil || !messages.isEmpty else { return .missing }
            let view = try await view(of: messages, in: channel, quotes: true, &subjects)
            let older = found.count > messages.count ? messages.last?.id : nil
            return Page(ChannelPage(layout, view, before: before, older: older).announcements(messages), at: view.path)
        }
        let counted = ChannelPage.countedReplies + 1
        let found = try await content.posts(
            in: channel, before: before, limit: Self.postsPerPage + 1, countingUpTo: counted)
        guard before == nil || !found.isEmpty else { return .missing }
        let newest = found.prefix(Self.postsPerPage)
        let pinned = before == nil ? try await content.pinnedPosts(in: channel, countingUpTo: counted) : []
        let posts = pinned + newest.filter { !$0.isPinned }
        let view = try await view(of: try await content.firstMessages(of: posts), in: channel, &subjects)
        subjects.formUnion(posts.map(\.id))
        let older = found.count > newest.count ? newest.last?.id : nil
        return Page(ChannelPage(layout, view, before: before, older: older).posts(posts), at: view.path)
    }

    private func feed(_ channel: PublicChannel, _ subjects: inout Set<Snowflake>) async throws -> Page {
        let posts =
            channel.isForum
            ? try await content.posts(in: channel, before: nil, limit: Self.feedEntries, countingUpTo: 0) : []
        let messages =
            channel.isForum
            ? try await content.firstMessages(of: posts)
            : try await content.announcements(in: channel, before: nil, limit: Self.feedEntries)
        subjects.formUnion([channel.id] + posts.map(\.id))
        let view = try await view(of: messages, in: channel, &subjects)
        let feed = AtomFeed(view, origin: layout.origin).render(Self.fitting(messages[...]), posts: posts)
        return Page(feed, "application/atom+xml", at: view.path + "/feed.atom")
    }

    private func post(_ id: ChannelID, in forum: PublicChannel, after: MessageID?, _ subjects: inout Set<Snowflake>)
        async throws -> Page
    {
        guard let post = try await content.post(id, in: forum, countingUpTo: 10_000) else { return .missing }
        let found = try await content.replies(to: post, after: after, limit: Self.repliesPerPage + 1)
        let replies = Self.fitting(found.prefix(Self.repliesPerPage))
        guard after == nil || !replies.isEmpty else { return .missing }
        let top = try await content.messages([id, post.answerID].compactMap(\.self), of: post, in: forum)
        let view = try await view(of: top + replies, in: forum, post: post, quotes: true, &subjects)
        let page = ItemPage(layout, view).post(post, replies, after: after, hasMore: found.count > replies.count)
        return Page(page, at: view.path(of: post))
    }

    private func announcement(_ id: MessageID, in channel: PublicChannel, _ subjects: inout Set<Snowflake>)
        async throws -> Page
    {
        guard let message = try await content.messages([id], of: nil, in: channel).first else { return .missing }
        let view = try await view(of: [message], in: channel, quotes: true, &subjects)
        return Page(ItemPage(layout, view).announcement(message), at: view.path(of: message))
    }

    /// Adds the names that messages need, and with `quotes` the public messages that they reply to.
    private func view(
        of shown: [Message], in channel: PublicChannel, post: PublicPost? = nil, quotes: Bool = false,
        _ subjects: inout Set<Snowflake>
    ) async throws -> ChannelView {
        let targets = quotes ? Set(shown.compactMap(\.repliedID)).subtracting(shown.map(\.id)) : []
        let messages = shown + (try await content.messages(Array(targets), of: post, in: channel))
        var renderer = MarkdownRenderer(words: PageWords(locale: channel.locale))
        var (users, channels) = (Set<UserID>(), Set<ChannelID>())
        for text in [channel.topic ?? ""] + messages.flatMap(\.texts) where text.utf8.contains(UInt8(ascii: "<")) {
            for token in MarkdownRenderer.tokens(of: text, words: renderer.words) {
                if case .user(let id) = token, users.count < Self.mentionLimit { users.insert(id) }
                if case .channel(let id) = token, channels.count < Self.mentionLimit { channels.insert(id) }
            }
        }
        users.formUnion(messages.map(\.authorID))
        subjects.formUnion(users.union(channels))
        renderer.users = try await content.users(users, in: channel)
        renderer.mentions = try await content.mentions(channels, in: channel)
        return ChannelView(channel, post: post, messages: messages, renderer: renderer)
    }

    /// The first messages up to the budget; at least one.
    private static func fitting(_ messages: ArraySlice<Message>) -> [Message] {
        var bytes = 0
        return Array(
            messages.prefix { message in
                defer { bytes += message.texts.reduce(0) { $0 + $1.utf8.count } }
                return bytes < textBudget
            })
    }
}

extension Page {
    fileprivate init(_ markup: Markup, _ type: String = "text/html", at path: String? = nil) {
        let tag = "\"\(Hexadecimal.encode(Digest.sha256(markup.bytes).prefix(16)))\""
        self = .document(ByteBuffer(bytes: markup.bytes), type: type + "; charset=utf-8", tag: tag, path: path)
    }
}
