import FluxStore

/// What leads crawlers to the public pages: `robots.txt` (RFC 9309) and the sitemaps of sitemaps.org.
struct Sitemaps {
    let origin: String

    /// The web client's pages are empty without an account. Invites stay open for link previews, and say `noindex` themselves.
    var robots: Markup {
        """
        User-agent: *
        Disallow: /api/
        Disallow: /channels/
        Allow: /

        Sitemap: \(origin)/sitemap.xml

        """
    }

    func index(_ sitemaps: [PublicContent.Sitemap]) -> Markup {
        let lines: [Markup] = sitemaps.map {
            "<sitemap><loc>\(origin + PagePath.of(sitemap: $0.channelID, after: $0.afterID))</loc></sitemap>\n"
        }
        return """
            <?xml version="1.0" encoding="utf-8"?>
            <sitemapindex xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
            \(Markup(lines))</sitemapindex>

            """
    }

    /// A channel's first sitemap also lists the channel.
    func list(_ entries: [SitemapEntry], of channel: PublicChannel, isFirst: Bool) -> Markup {
        let base = origin + PagePath.of(channel: channel.id, named: channel.name)
        var lines: Markup = isFirst ? "<url><loc>\(base)</loc></url>\n" : ""
        for entry in entries {
            let title = channel.isForum ? entry.text : MarkdownRenderer.firstWords(of: entry.text)
            let url = PagePath.of(item: entry.id, titled: title, in: base)
            lines += "<url><loc>\(url)</loc><lastmod>\(entry.modifiedAt.secondText)</lastmod></url>\n"
        }
        return """
            <?xml version="1.0" encoding="utf-8"?>
            <urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
            \(lines)</urlset>

            """
    }
}
