import FluxCore

extension Schema {
    static let scope = named(
        "OAuthScope", Schema(json: ["enum": .array(OAuthScope.allCases.map { .string($0.rawValue) })]))
    static let partialApplication = named(
        "PartialApplication",
        [
            "id": .id, "name": .text, "icon": .imageHash, "description": .text, "bot_public": .bool,
            "verify_key": .text, "flags": .integer, "bot?": .user, "tags": .list(.text),
        ])
    static let application = named(
        "Application",
        [
            "id": .id, "name": .text, "icon": .imageHash, "description": .text, "bot_public": .bool,
            "verify_key": .text, "owner": .user, "flags": .integer, "approximate_guild_count": .integer,
            "interactions_endpoint_url": .nullable(.text), "bot?": .user, "redirect_uris": .list(.text),
            "public_client": .bool, "approximate_user_authorization_count": .integer, "tags": .list(.text),
        ])
    static let applicationEdit = named(
        "ApplicationEdit",
        [
            "name?": .string(1, 32), "description?": .string(0, 400), "bot_public?": .bool, "icon?": .imageData,
            "interactions_endpoint_url?": .nullable(.link),
            "redirect_uris?": .list(.string(1, RedirectURI.byteLimit), 0, RedirectURI.perApplication),
            "public_client?": .bool,
            "tags?": .nullable(.list(.string(0, ApplicationForm.tagLimits.length), 0, ApplicationForm.tagLimits.count)),
        ])
}
