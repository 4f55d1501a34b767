import FluxCore

extension Schema {
    static let webhook = named(
        "Webhook",
        [
            "id": .id, "type": .choice(1), "guild_id": .id, "channel_id": .id, "name": .text, "avatar": .imageHash,
            "application_id": .nullable(.id), "token": .text, "url": .link, "user?": .user,
        ])
    static let slackAttachment = named(
        "SlackAttachment",
        [
            "fallback?": .text, "color?": .text, "pretext?": .text, "author_name?": .text, "author_link?": .text,
            "author_icon?": .text, "title?": .text, "title_link?": .text, "text?": .text,
            "fields?": .list(["title?": .text, "value?": .text, "short?": .bool]), "image_url?": .text,
            "thumb_url?": .text, "footer?": .text, "footer_icon?": .text, "ts?": .number,
        ])
    static let idOrOriginal: Schema = .either(.id, .choice("@original"))
}

extension RouteDescription {
    static let webhooks: [Self] = [
        Self(
            "POST /channels/{channel}/webhooks", "Create a webhook",
            body: ["name": .string(1, 80), "avatar?": .imageData], answer: .webhook),
        Self("GET /channels/{channel}/webhooks", "List a channel's webhooks", answer: .list(.webhook)),
        Self("GET /guilds/{guild}/webhooks", "List a guild's webhooks", answer: .list(.webhook)),
        Self("GET /webhooks/{webhook}", "Get a webhook", answer: .webhook),
        Self(
            "PATCH /webhooks/{webhook}", "Change a webhook",
            body: ["name?": .string(1, 80), "avatar?": .imageData, "channel_id?": .id], answer: .webhook),
        Self("DELETE /webhooks/{webhook}", "Delete a webhook"),
        Self("GET /webhooks/{webhook}/{token}", "Get a webhook by token", answer: .webhook),
        Self(
            "PATCH /webhooks/{webhook}/{token}", "Change a webhook by token",
            body: ["name?": .string(1, 80), "avatar?": .imageData], answer: .webhook),
        Self("DELETE /webhooks/{webhook}/{token}", "Delete a webhook by token"),
        Self(
            "POST /webhooks/{webhook}/{token}", "Send a webhook's message or a follow-up",
            query: ["wait?": .bool, "thread_id?": .id, "with_components?": .bool],
            body: .all(.newMessage, ["username?": .string(1, 80), "avatar_url?": .link]), takesFiles: true,
            answers: [200: .message, 204: nil]),
        Self(
            "POST /webhooks/{webhook}/{token}/slack", "Send a Slack message", query: ["thread_id?": .id],
            body: [
                "text?": .string(0, 40000), "username?": .text, "icon_url?": .text,
                "attachments?": .list(.slackAttachment, 0, 100), "blocks?": .list(.object, 0, 50),
            ], answer: .text, mediaType: "text/plain"),
        Self(
            "POST /webhooks/{webhook}/{token}/github", "Deliver a GitHub event", query: ["thread_id?": .id],
            headers: ["X-GitHub-Event": .text], body: ["action?": .text, "repository?": .object, "sender?": .object]),
        Self(
            "GET /webhooks/{webhook}/{token}/messages/{message}", "Get a webhook's message",
            path: ["message": .idOrOriginal], query: ["thread_id?": .id], answer: .message),
        Self(
            "PATCH /webhooks/{webhook}/{token}/messages/{message}", "Edit a webhook's message",
            path: ["message": .idOrOriginal], query: ["thread_id?": .id, "with_components?": .bool], body: .messageEdit,
            takesFiles: true, answer: .message),
        Self(
            "DELETE /webhooks/{webhook}/{token}/messages/{message}", "Delete a webhook's message",
            path: ["message": .idOrOriginal], query: ["thread_id?": .id]),
    ]
}
