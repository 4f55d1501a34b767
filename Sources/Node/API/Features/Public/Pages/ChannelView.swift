import FluxCore
import FluxStore

/// A public channel with the messages and names of one page, and how a message looks there.
struct ChannelView {
    let channel: PublicChannel
    /// The channel's canonical path.
    let path: String
    /// The post that the messages are in.
    let post: PublicPost?
    /// Those that are shown or quoted. All of them are public.
    let messages: [MessageID: Message]
    var renderer: MarkdownRenderer

    init(_ channel: PublicChannel, post: PublicPost?, messages: [Message], renderer: MarkdownRenderer) {
        self.channel = channel
        self.post = post
        self.messages = Dictionary(messages.map { ($0.id, $0) }) { first, _ in first }
        self.renderer = renderer
        path = PagePath.of(channel: channel.id, named: channel.name)
    }

    var words: PageWords { renderer.words }

    func path(of post: PublicPost) -> String { PagePath.of(item: post.id, titled: post.title, in: path) }

    /// The page of an announcement.
    func path(of message: Message) -> String {
        PagePath.of(item: message.id, titled: MarkdownRenderer.firstWords(of: message.content), in: path)
    }

    func authorName(of message: Message) -> String {
        if let face = message.face { return face.name }
        let user = renderer.users[message.authorID]
        return user?.name ?? words[user?.isDeleted == false ? .anonymous : .deletedUser]
    }

    func text(of message: Message) -> String {
        if message.isForward { return words[.forwarded] }
        let text = message.texts.map(renderer.plainText).filter { !$0.isEmpty }.joined(separator: "\n")
        return text.isEmpty ? message.attachments.map(\.filename).joined(separator: ", ") : text
    }

    /// An announcement's first line.
    func title(of message: Message) -> String {
        let line = String(String.UnicodeScalarView(text(of: message).unicodeScalars.prefix { $0 != "\n" }))
        return line.isEmpty ? channel.name : line.excerpt(100)
    }

    func tags(of post: PublicPost) -> [String] { post.tags.compactMap { channel.tagNames[$0] } }

    /// The labels of a post: pinned, answered, and its tags.
    func labels(of post: PublicPost) -> Markup {
        var html = Markup()
        if post.isPinned { html += #"<span class="label">\#(words[.pinned])</span> "# }
        if post.answerID != nil { html += #"<span class="label answered">✓ \#(words[.answered])</span> "# }
        for tag in tags(of: post) { html += #"<bdi class="label">\#(tag)</bdi> "# }
        return html
    }

    // MARK: A message

    /// - Parameters:
    ///   - anchor: its id on the page.
    ///   - link: where its time leads.
    ///   - linkTo: the address of a message that it replies to.
    func article(_ message: Message, anchor: String, link: String, linkTo: (Message) -> String) -> Markup {
        let name = authorName(of: message)
        let isAnswer = message.id == post?.answerID
        // By the name that is shown, so that the colour tells nothing of who has withheld theirs.
        let tint = name.utf8.reduce(0) { ($0 * 31 + Int($1)) % 6_007 } % 6
        var html: Markup = #"<article id="\#(anchor)" class="message\#(isAnswer ? " answer" : "")"><header>"#
        html += #"<span class="face tint\#(tint)" aria-hidden="true">\#(name.prefix(1).uppercased())</span>"#
        html += #"<span class="byline"><bdi class="name">\#(name)</bdi> "#
        if message.face != nil || renderer.users[message.authorID]?.isBot == true {
            html += #"<span class="label">\#(words[.app])</span> "#
        }
        if let post, message.id != post.id, message.face == nil, message.authorID == messages[post.id]?.authorID {
            html += #"<span class="label">\#(words[.originalPoster])</span> "#
        }
        if isAnswer { html += #"<span class="label answered">✓ \#(words[.answer])</span> "# }
        html += #"<a class="faint" href="\#(link)">\#(words.date(message.createdAt))</a>"#
        if message.editedAt != nil { html += #" <span class="faint">\#(words[.edited])</span>"# }
        html += "</span></header>"
        if let id = message.repliedID {
            if let target = messages[id] {
                html += #"<p class="quoted"><a href="\#(linkTo(target))">↪ <bdi>\#(authorName(of: target))</bdi></a> "#
                html += "<bdi>\(text(of: target).excerpt(120))</bdi></p>"
            } else {
                html += #"<p class="quoted">↪ \#(words[.hiddenReply])</p>"#
            }
        }
        html += #"<div class="body">\#(body(of: message))</div></article>"#
        return html
    }

    func body(of message: Message) -> Markup {
        // Its source may be any channel.
        if message.isForward { return #"<p class="faint">\#(words[.forwarded])</p>"# }
        var html = renderer.html(message.shownText)
        for card in message.cards { html += #"<div class="card">\#(Markup(card.map(renderer.html)))</div>"# }
        for sticker in message.stickers { html += #"<p class="faint">[\#(sticker.name)]</p>"# }
        for (index, file) in message.attachments.enumerated() {
            let item = channel.isForum ? message.channelID : message.id
            let path = PagePath.of(file: file.filename, at: index, of: message.id, item: item, in: channel.id)
            html += self.file(file, at: renderer.origin + path)
        }
        return html
    }

    private func file(_ file: Attachment, at url: String) -> Markup {
        let type = MediaType.of(file.filename) ?? MediaType.unknown
        let link: Markup = #"<a href="\#(url)" rel="nofollow"><bdi>\#(file.filename)</bdi></a>"#
        let size = file.size < 1_000_000 ? "\(max(1, file.size / 1_000)) kB" : "\(file.size / 1_000_000) MB"
        let isSpoiler = file.flags & Attachment.spoilerFlag != 0 || file.filename.hasPrefix("SPOILER_")
        guard MediaType.isShownInline(type), !isSpoiler else {
            return #"<p class="file">\#(link) <span class="faint">\#(size)</span></p>"#
        }
        if type.hasPrefix("audio/") {
            return #"<p><audio controls="" preload="none" src="\#(url)">\#(link)</audio></p>"#
        }
        if type.hasPrefix("video/") {
            return #"<p><video controls="" preload="none" src="\#(url)">\#(link)</video></p>"#
        }
        var image: Markup = #"<img src="\#(url)?preview=1" alt="\#(file.description ?? file.filename)" loading="lazy""#
        if let width = file.width, let height = file.height { image += #" width="\#(width)" height="\#(height)""# }
        return #"<p class="picture"><a href="\#(url)">\#(image)/></a></p>"#
    }
}

extension Message {
    var isForward: Bool { reference?.kind == .forward || snapshots != .array([]) }

    var repliedID: MessageID? { kind == .reply && !isForward ? reference?.messageID : nil }

    /// Its content, or the text of its components without those that are spoilers.
    fileprivate var shownText: String { content.isEmpty ? Self.text(ofComponents: components) : content }

    /// The Markdown of everything that visitors read of it.
    var texts: [String] { isForward ? [] : [shownText] + cards.joined() }

    /// Its poll and its sender's embeds, each as pieces of Markdown. Link previews and outside pictures are left out.
    fileprivate var cards: [[String]] {
        func bold(_ json: JSON?) -> String? { json?.stringValue.map { "**\($0)**" } }
        let embeds = flags & MessageLimits.suppressEmbedsFlag == 0 ? withoutPreviews.embeds.arrayValue ?? [] : []
        var cards: [[String?]] = embeds.map { embed in
            let head: [String?] = [
                embed["author"]?["name"]?.stringValue, bold(embed["title"]), embed["url"]?.stringValue,
                embed["description"]?.stringValue,
            ]
            let fields = (embed["fields"]?.arrayValue ?? []).flatMap { [bold($0["name"]), $0["value"]?.stringValue] }
            return head + fields + [embed["footer"]?["text"]?.stringValue.map { "-# " + $0 }]
        }
        if let poll {
            let answers = (poll["answers"]?.arrayValue ?? []).compactMap { $0["poll_media"]?["text"]?.stringValue }
            cards.append([bold(poll["question"]?["text"]), answers.map { "- " + $0 }.joined(separator: "\n")])
        }
        return cards.map { $0.compactMap(\.self) }.filter { !$0.isEmpty }
    }
}

extension String {
    /// One line of at most so many characters.
    func excerpt(_ length: Int) -> String {
        let line = unicodeScalars.prefix(length + 1).map { $0 == "\n" ? " " : $0 }
        return String(UnicodeScalarView(line.count > length ? line.prefix(length - 1) + ["…"] : line[...]))
    }
}
