extension Schema {
    static let stickerItem = named("StickerItem", ["id": .id, "name": .text, "format_type": .choice(1, 2, 4)])
    static let sticker = named(
        "Sticker",
        .all(
            .stickerItem,
            [
                "description": .nullable(.text), "tags": .text, "type": .choice(2), "available": .bool, "guild_id": .id,
                "user?": .user,
            ]))
    static let stickerEdit: Schema = [
        "name?": .string(2, 30), "tags?": .string(1, 200), "description?": .nullable(.string(0, 100)),
    ]

    static func newSticker(file: Schema) -> Schema {
        ["name": .string(2, 30), "tags": .string(1, 200), "description?": .nullable(.string(0, 100)), "file": file]
    }
}
