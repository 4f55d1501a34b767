import FluxCore
import FluxSecurity
import FluxStore
import Foundation
import HTTPTypes

/// What all public pages have around their content.
struct PageLayout: Sendable {
    /// What search engines and link previews read of a page.
    struct Head {
        var title: String
        var description: String
        /// Canonical, with its query.
        var path: String
        var data: JSON?
    }

    let origin: String
    /// No script runs, only the server's own files load, and no cache serves a copy without asking.
    let headers: HTTPFields
    private let style: Markup

    init(origin: String, fontPath: String?) {
        self.origin = origin
        let sheet = PageStyle.sheet(fontPath: fontPath)
        let digest = Data(Digest.sha256(Array(sheet.utf8))).base64EncodedString()
        style = .style(sheet)
        headers = [
            .contentSecurityPolicy: [
                "default-src 'none'", "style-src 'sha256-\(digest)'", "img-src 'self'", "media-src 'self'",
                "font-src 'self'", "base-uri 'none'", "form-action 'none'", "frame-ancestors 'none'",
            ].joined(separator: "; "),
            .contentTypeOptions: "nosniff", .cacheControl: "no-cache",
        ]
    }

    /// - Parameter appPath: the same place in the web client, after `/channels/GUILD/`.
    func page(_ head: Head, _ view: ChannelView, appPath: String, main: Markup) -> Markup {
        let (channel, words) = (view.channel, view.words)
        let icon = channel.guildIcon.map { "/icons/\(channel.guildID)/\($0).png" }
        let description = head.description.excerpt(200)
        var meta: Markup = """
            <link rel="canonical" href="\(origin + head.path)"/>
            <link rel="alternate" type="application/atom+xml" title="\(channel.name)" href="\(origin + view.path)/feed.atom"/>
            <meta name="description" content="\(description)"/>

            """
        for (name, value) in [
            ("type", "website"), ("site_name", channel.guildName), ("title", head.title), ("description", description),
            ("url", origin + head.path), ("image", origin + (icon ?? "/icon-192.png")),
        ] {
            meta += #"<meta property="og:\#(name)" content="\#(value)"/>"#
        }
        if let data = head.data { meta += .script(data) }

        let badge: Markup =
            icon.map { #"<img class="badge" src="\#($0)?size=64" alt="" width="32" height="32"/>"# }
            ?? #"<span class="badge" aria-hidden="true">\#(channel.guildName.prefix(1).uppercased())</span>"#
        let app = "/channels/\(channel.guildID)/\(appPath)"
        let button: Markup =
            channel.inviteCode.map { #"<a class="button" href="/invite/\#($0)" rel="nofollow">\#(words[.join])</a>"# }
            ?? ""
        let body: Markup = """
            <header class="top"><div><a class="guild" href="\(view.path)">\(badge)<bdi>\(channel.guildName)</bdi></a>\(button)</div></header>
            <main>\(main)</main>
            <footer><a href="\(app)" rel="nofollow">\(words[.openInApp])</a> <a href="\(view.path)/feed.atom">\(words[.feed])</a></footer>
            """
        return document("\(head.title) – \(channel.guildName)", language: channel.locale, meta: meta, body: body)
    }

    /// It does not say whether a missing page has ever existed.
    func page(of refusal: APIError) -> Markup {
        let (title, text) =
            switch refusal.status {
            case 404: ("Page not found", "This page does not exist, or is not public.")
            case 429: ("Too many requests", "Wait a moment, then try again.")
            case 400: ("Invalid address", refusal.form?.summary ?? refusal.message)
            default: ("Not available", "The server is busy. Try again in a moment.")
            }
        return document(
            title, language: "en", meta: #"<meta name="robots" content="noindex"/>"#,
            body: #"<main><h1>\#(title)</h1><p>\#(text)</p><p><a href="/">Open Flux</a></p></main>"#)
    }

    private func document(_ title: String, language: String, meta: Markup, body: Markup) -> Markup {
        """
        <!doctype html>
        <html lang="\(language)"><head><meta charset="utf-8"/><meta name="viewport" content="width=device-width, initial-scale=1"/>
        <title>\(title)</title><link rel="icon" href="/icon.svg"/>
        \(meta)
        \(style)</head>
        <body>\(body)</body></html>

        """
    }
}

extension FormErrors {
    fileprivate var summary: String {
        entries.map { "\($0.path.joined(separator: ".")): \($0.message)" }.joined(separator: " ")
    }
}
