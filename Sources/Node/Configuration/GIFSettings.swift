import FluxAPI
import FluxOutgoing

/// The keys of the GIF provider.
public struct GIFSettings: Sendable, Equatable {
    package var key: Secret?
    var keyFile: String?
    var url = "https://api.klipy.com"
    package var contentFilter = KlipyClient.ContentFilter.medium

    /// Nil if the key would not be safe on its way there.
    package var address: WebAddress? { OpenIDProvider.trustedAddress(url).flatMap { $0.target == "/" ? $0 : nil } }

    /// The broken rules, each with the key at which it is reported.
    func problems(hasImageProxy: Bool) -> [(key: String, message: String)] {
        if address == nil {
            return [
                ("gifs.api_url", "gifs.api_url: needs an https:// URL without a path; http:// is for this machine only")
            ]
        }
        return key == nil || hasImageProxy ? [] : [("gifs.api_key", "gifs.api_key: needs outgoing.image_proxy")]
    }
}

extension ConfigurationSchema {
    static let gifs: [ConfigurationKey] = [
        ConfigurationKey(
            "gifs.api_key", optional: .secret("an API key"), \.gifs.key, secret: true,
            "Your key at KLIPY. If unset, the picker has only favourites and a guild's own GIFs."),
        ConfigurationKey(
            "gifs.api_key_file", optional: .path, \.gifs.keyFile, "A file that contains it, instead of api_key."),
        ConfigurationKey("gifs.api_url", .text("an https:// URL"), \.gifs.url, "The URL of KLIPY's API."),
        ConfigurationKey(
            "gifs.content_filter", .choice(), \.gifs.contentFilter, "How strictly KLIPY filters its results."),
    ]
}
