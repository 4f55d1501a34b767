import FluxCore
import FluxStore

/// A page of a forum's posts or of a channel's announcements, the newest first.
struct ChannelPage {
    /// A post with more replies shows this number and a plus.
    static let countedReplies = 99

    private let layout: PageLayout
    private let view: ChannelView
    private let before: Snowflake?
    private let older: Snowflake?

    /// - Parameter older: the `before` of the next page, if there is one.
    init(_ layout: PageLayout, _ view: ChannelView, before: Snowflake?, older: Snowflake?) {
        (self.layout, self.view, self.before, self.older) = (layout, view, before, older)
    }

    func posts(_ posts: [PublicPost]) -> Markup {
        page(posts.isEmpty ? nil : #"<ul class="posts">\#(Markup(posts.map(row)))</ul>"#)
    }

    func announcements(_ messages: [Message]) -> Markup {
        let articles = messages.map {
            view.article($0, anchor: "m\($0.id)", link: view.path(of: $0), linkTo: view.path(of:))
        }
        return page(messages.isEmpty ? nil : Markup(articles))
    }

    private func row(_ post: PublicPost) -> Markup {
        var html: Markup =
            #"<li><h2 dir="auto"><a href="\#(view.path(of: post))">\#(view.words.title(post.title))</a></h2>"#
        var author = Markup()
        if let first = view.messages[post.id] {
            html += #"<p dir="auto">\#(view.text(of: first).excerpt(160))</p>"#
            author = "<bdi>\(view.authorName(of: first))</bdi> · "
        }
        let replies = view.words.replies(
            min(post.replyCount, Self.countedReplies), orMore: post.replyCount > Self.countedReplies)
        html +=
            #"<p>\#(view.labels(of: post))<span class="faint">\#(author)\#(replies) · \#(view.words.date(post.id.timestamp))</span></p></li>"#
        return html
    }

    private func page(_ list: Markup?) -> Markup {
        let (channel, words) = (view.channel, view.words)
        var main: Markup = #"<h1 dir="auto">\#(channel.name)</h1>"#
        if let topic = channel.topic, before == nil {
            main += #"<div class="topic body">\#(view.renderer.html(topic))</div>"#
        }
        main += list ?? #"<p class="faint">\#(words[.empty])</p>"#
        var links = Markup()
        if before != nil { links += #"<a href="\#(view.path)">\#(words[.firstPage])</a> "# }
        if let older { links += #"<a rel="next" href="\#(view.path)?before=\#(older)">\#(words[.nextPage])</a>"# }
        if before != nil || older != nil { main += #"<nav class="pages">\#(links)</nav>"# }
        let head = PageLayout.Head(
            title: channel.name, description: channel.topic.map(view.renderer.plainText) ?? channel.guildName,
            path: view.path + PagePath.channel(channel.id, before: before).query)
        return layout.page(head, view, appPath: "\(channel.id)", main: main)
    }
}
