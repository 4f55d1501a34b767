extension Schema {
    static let application = named(
        "Application",
        [
            "id": .id, "name": .text, "icon": .imageHash, "description": .text, "bot_public": .bool,
            "verify_key": .text, "owner": .user, "flags": .integer, "approximate_guild_count": .integer,
            "interactions_endpoint_url": .nullable(.text), "bot?": .user,
        ])
    static let applicationEdit = named(
        "ApplicationEdit",
        [
            "name?": .string(1, 32), "description?": .string(0, 400), "bot_public?": .bool, "icon?": .imageData,
            "interactions_endpoint_url?": .nullable(.link),
        ])
}
