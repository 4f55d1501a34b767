/// The `type` of an embed that the server has made of a link. A sender's embeds have the type `rich`.
package enum PreviewKind: String, Sendable {
    /// A card with a small picture, or none.
    case link
    /// A card with a large picture.
    case article
    case image
    case video
    /// The page of an animated GIF.
    case gifv
}

/// A message has either its sender's embeds or link previews (docs/api/previews.md).
extension Message {
    private static let previewLimit = 5

    /// The links that get a preview, if the author may embed links.
    package var previewedLinks: [String] {
        guard kind.isSentByPeople, flags & MessageLimits.suppressEmbedsFlag == 0, embeds == .array([]) || hasPreviews
        else { return [] }
        return Array(ScannedLinks(scanning: content).links.prefix(Self.previewLimit))
    }

    package var hasPreviews: Bool {
        embeds.arrayValue?.first?["type"]?.stringValue.flatMap(PreviewKind.init) != nil
    }

    /// The message as its author wrote it.
    package var withoutPreviews: Message {
        var written = self
        if hasPreviews { written.embeds = .array([]) }
        return written
    }

    /// After an edit: removes the previews of links that get none any more.
    package mutating func removeOutdatedPreviews() {
        guard hasPreviews, let previews = embeds.arrayValue else { return }
        let links = previewedLinks.map(JSON.string)
        embeds = .array(previews.filter { $0["url"].map(links.contains) == true })
    }
}
