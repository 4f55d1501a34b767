import FluxCore
import FluxOutgoing

/// The endpoints of sites that show an unknown client a consent page or none (oembed.com). Other sites name theirs in their pages.
enum OEmbed {
    private static let endpoints = [
        "youtube.com": "https://www.youtube.com/oembed", "youtu.be": "https://www.youtube.com/oembed",
        "vimeo.com": "https://vimeo.com/api/oembed.json", "reddit.com": "https://www.reddit.com/oembed",
        "tiktok.com": "https://www.tiktok.com/oembed", "twitter.com": "https://publish.twitter.com/oembed",
        "x.com": "https://publish.twitter.com/oembed",
    ]

    /// The address that describes a link; nil if its site is none of these.
    static func address(for link: WebAddress) -> WebAddress? {
        let site = link.host.replacing(/^(www|m|mobile|music|old)\./, with: "")
        return endpoints[site].flatMap { WebAddress("\($0)?format=json&url=\(PercentEncoding.encode(link.url))") }
    }
}
