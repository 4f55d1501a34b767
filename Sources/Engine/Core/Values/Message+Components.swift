/// What Discord adds to the components of a layout. It is not stored, so that older messages have it too.
extension Message {
    /// The components with the facts of their files, and with the keys that are always there.
    var shownComponents: JSON {
        flags & MessageLimits.componentsFlag == 0 ? components : .array((components.arrayValue ?? []).map(shown))
    }

    /// The text displays in a message object's `components`, line by line, without those in spoilers. Only an outermost container can be one.
    package static func text(ofComponents components: JSON) -> String {
        ComponentForm.text(of: .array((components.arrayValue ?? []).filter { $0["spoiler"] != true }))
    }

    private func shown(_ component: JSON) -> JSON {
        switch ComponentKind(of: component) {
        case .container:
            return component.overlaid(with: [
                "components": .array(component.elements("components").map(shown)),
                "accent_color": component["accent_color"] ?? .null,
            ])
        case .section: return component.overlaid(with: ["accessory": shown(component["accessory"] ?? .null)])
        case .thumbnail: return picture(component)
        case .gallery: return component.overlaid(with: ["items": .array(component.elements("items").map(picture))])
        case .file:
            let (media, file) = described(component["file"])
            return component.overlaid(with: [
                "file": media, "name": file.map { .string($0.filename) } ?? .null,
                "size": file.map { JSON(Int($0.size)) } ?? .null,
            ])
        default: return component
        }
    }

    private func picture(_ item: JSON) -> JSON {
        item.overlaid(with: ["media": described(item["media"]).media, "description": item["description"] ?? .null])
    }

    /// An unfurled media item, and the message's file that it shows. An outside one has an id that follows from its address.
    private func described(_ media: JSON?) -> (media: JSON, file: Attachment?) {
        let url = media?["url"]?.stringValue ?? ""
        guard let id = FileAddress.attachmentID(at: url), let file = attachments.first(where: { $0.id == id }) else {
            var hash = StableHash()
            hash.add(url.utf8)
            return (["id": JSON(Snowflake(hash.value >> 1 | 1)), "url": .string(url)], nil)
        }
        let facts = JSON(members: [
            "id": JSON(id), "url": .string(url), "attachment_id": JSON(id),
            "content_type": file.contentType.map(JSON.string),
            "width": file.width.map { JSON($0) }, "height": file.height.map { JSON($0) },
            "placeholder": file.placeholder.map(JSON.string),
            "placeholder_version": file.placeholder.map { _ in JSON(1) },
        ])
        return (facts, file)
    }
}
