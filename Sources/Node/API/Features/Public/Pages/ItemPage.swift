import FluxCore
import FluxStore

/// The page of a post or of an announcement.
struct ItemPage {
    private let layout: PageLayout
    private let view: ChannelView

    init(_ layout: PageLayout, _ view: ChannelView) { (self.layout, self.view) = (layout, view) }

    func post(_ post: PublicPost, _ replies: [Message], after: MessageID?, hasMore: Bool) -> Markup {
        let (words, path, first) = (view.words, view.path(of: post), view.messages[post.id])
        let ownPath = path + PagePath.item(view.channel.id, post.id, after: after).query
        func link(_ message: Message) -> String {
            if message.id == post.id { return path }
            let isHere = replies.contains { $0.id == message.id }
            return (isHere ? ownPath : "\(path)?after=\(message.id.rawValue - 1)") + "#m\(message.id)"
        }
        func article(_ message: Message, anchor: String? = nil) -> Markup {
            view.article(message, anchor: anchor ?? "m\(message.id)", link: link(message), linkTo: link)
        }
        let title = words.title(post.title)
        var main = heading(title)
        main += "<p>\(view.labels(of: post))</p>"
        let answer = after == nil ? post.answerID.flatMap { view.messages[$0] } : nil
        if after == nil {
            if let first { main += article(first) }
            // Visitors come for the answer, so it follows the question.
            if let answer, answer.id != replies.first?.id { main += article(answer, anchor: "answer") }
        }
        main += #"<h2 class="replies">\#(words.replies(post.replyCount))</h2>\#(Markup(replies.map { article($0) }))"#
        var links = Markup()
        if after != nil { links += #"<a href="\#(path)">\#(words[.firstPage])</a> "# }
        if hasMore, let last = replies.last {
            links += #"<a rel="next" href="\#(path)?after=\#(last.id)">\#(words[.nextPage])</a>"#
        }
        if after != nil || hasMore { main += #"<nav class="pages">\#(links)</nav>"# }

        let data = StructuredData(view: view) { layout.origin + link($0) }
        let head = PageLayout.Head(
            title: title, description: first.map(view.text) ?? title, path: ownPath,
            data: first.map { data.post(post, first: $0, answer: answer, replies: replies) })
        return layout.page(head, view, appPath: "\(post.id)", main: main)
    }

    func announcement(_ message: Message) -> Markup {
        let (title, path) = (view.title(of: message), view.path(of: message))
        var main = heading(title)
        main += view.article(message, anchor: "m\(message.id)", link: path, linkTo: view.path(of:))
        let data = StructuredData(view: view) { _ in layout.origin + path }.announcement(message, title: title)
        let head = PageLayout.Head(title: title, description: view.text(of: message), path: path, data: data)
        return layout.page(head, view, appPath: "\(view.channel.id)/\(message.id)", main: main)
    }

    private func heading(_ title: String) -> Markup {
        #"<p class="up"><a href="\#(view.path)">‹ <bdi>\#(view.channel.name)</bdi></a></p><h1 dir="auto">\#(title)</h1>"#
    }
}
