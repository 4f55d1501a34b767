import FluxAPI
import FluxCore

/// Rewrites the objects of Discord's API in the exporter's format, so that one import reads both.
struct DiscordFormat: Sendable {
    /// IS_SPOILER of an attachment.
    private static let spoilerFlag = 1 << 3

    let addresses: DiscordAddresses
    /// The guild's own. Other stickers become files.
    let stickers: Set<Snowflake>

    /// - Parameter member: gives the name and the roles that they have in the guild.
    func person(_ user: JSON?, member: JSON? = .none) -> JSON {
        let (user, id) = (user ?? .null, user?["id"]?.snowflakeValue)
        let name = member?.label("nick") ?? user.label("global_name") ?? user.label("username")
        return .present([
            "id": user["id"], "name": user["username"], "nickname": name.map(JSON.string),
            "isBot": .bool(user["bot"] == true),
            "avatarUrl": picture("avatars/\(id ?? UserID(0))", user["avatar"], size: 256),
            "roles": member.map { .array($0.elements("roles").map { ["id": $0] }) },
        ])
    }

    /// The address of a picture by its hash.
    func picture(_ folder: String, _ hash: JSON?, size: Int) -> JSON {
        guard let hash = hash?.stringValue, hash.utf8.count <= 64, hash.allSatisfy({ $0.isHexDigit || $0 == "_" })
        else { return .null }
        return .string(addresses.picture("\(folder)/\(hash)", isAnimated: hash.hasPrefix("a_"), size: size))
    }

    func emoji(_ json: JSON?) -> JSON {
        let isAnimated = json?["animated"] == true
        let address = json?["id"]?.snowflakeValue.map { addresses.picture("emojis/\($0)", isAnimated: isAnimated) }
        // A deleted emoji has no name.
        let name = json?["name"]?.stringValue ?? (address == nil ? "" : "deleted")
        return .present([
            "id": json?["id"], "name": .string(name), "isAnimated": .bool(isAnimated),
            "imageUrl": address.map(JSON.string),
            "roles": json?["roles"],
        ])
    }

    func event(_ json: JSON) -> JSON {
        let folder = "guild-events/\(json["id"]?.snowflakeValue ?? Snowflake(0))"
        return ScheduledEvent.completing(discords: json)
            .overlaid(with: ["image": picture(folder, json["image"], size: 1_024)])
    }

    /// Lottie has no picture.
    func sticker(_ json: JSON) -> JSON {
        let format = json["format_type"]?.intValue ?? 1
        let address = addresses.picture(
            "stickers/\(json["id"]?.snowflakeValue ?? Snowflake(0))", isAnimated: format == 4)
        return json.overlaid(with: [
            "format": format == 3 ? "Lottie" : ExportFormat.word(for: format, in: ExportFormat.stickerFormats),
            "sourceUrl": .string(address),
        ])
    }

    func message(_ json: JSON, pinnedAt: JSON? = .none) -> JSON {
        var result = parts(of: json)
        (result["id"], result["type"], result["isPinned"]) = (json["id"], json["type"] ?? 0, json["pinned"])
        result["author"] = person(json["author"])
        result["mentions"] = .array(json.elements("mentions").map { person($0) })
        result["reactions"] = .array(
            json.elements("reactions").map { ["emoji": emoji($0["emoji"]), "count": $0["count"] ?? 0] })
        if let reference = json["message_reference"], !reference.isNull {
            result["reference"] = .present([
                "type": reference["type"] == 1 ? "Forward" : "Default", "messageId": reference["message_id"],
                "channelId": reference["channel_id"], "guildId": reference["guild_id"],
            ])
        }
        result["forwardedMessage"] = json.elements("message_snapshots").first?["message"].map { .object(parts(of: $0)) }
        // A bot's answer to a command has its application's id as a webhook's.
        let webhook = json["webhook_id"]?.snowflakeValue
        result["flux"] = .present([
            "flags": json["flags"],
            "isWebhook": .bool(webhook != nil && webhook != json["application_id"]?.snowflakeValue),
            "tts": json["tts"], "mentionsEveryone": json["mention_everyone"], "mentionedRoles": json["mention_roles"],
            "components": json["components"], "poll": json["poll"].flatMap { $0.isNull ? .none : $0 },
            "pinnedAt": pinnedAt,
            "hadLottie": json.elements("sticker_items").contains { $0["format_type"] == 3 }
                ? JSON.bool(true) : JSON?.none,
        ])
        return .object(result)
    }

    /// What a message and a forward's snapshot have in common.
    private func parts(of json: JSON) -> JSONObject {
        var files = json.elements("attachments").map(attachment)
        var embeds: [JSON] = []
        for embed in json.elements("embeds") {
            // The preview of a pasted link to an upload would expire with it.
            if ["image", "video"].contains(embed["type"]),
                let url = embed["video"]?["url"] ?? embed["thumbnail"]?["url"],
                addresses.isAttachment(url.stringValue ?? "")
            {
                files.append(["url": url])
            } else if embed["type"] == "gifv", let video = embed["video"]?["url"] {
                // Its thumbnail is a still.
                embeds.append(ExportFormat.exportedEmbed(embed).overlaid(with: ["video": ["url": video]]))
            } else {
                embeds.append(ExportFormat.exportedEmbed(embed))
            }
        }
        var (own, content) = ([JSON](), json["content"]?.stringValue ?? "")
        for sticker in json.elements("sticker_items").map(sticker) {
            let name = sticker.label("name") ?? "sticker"
            if sticker["format"] == "Lottie" {
                content += (content.isEmpty ? "" : "\n") + name
            } else if sticker["id"]?.snowflakeValue.map(stickers.contains) == true {
                own.append(sticker)
            } else {
                files.append(["url": sticker["sourceUrl"] ?? "", "description": .string(name)])
            }
        }
        return JSON.present([
            "timestamp": json["timestamp"], "timestampEdited": json["edited_timestamp"], "content": .string(content),
            "attachments": .array(files), "embeds": .array(embeds), "stickers": .array(own),
        ]).objectValue ?? JSONObject()
    }

    private func attachment(_ json: JSON) -> JSON {
        var name = json["filename"]?.stringValue ?? "file"
        if (json["flags"]?.intValue ?? 0) & Self.spoilerFlag != 0, !name.hasPrefix("SPOILER_") {
            name = "SPOILER_" + name
        }
        return json.keeping(["url", "description", "duration_secs", "waveform", "title", "flags"]).overlaid(with: [
            "fileName": .string(name)
        ])
    }

    /// The files that a rewritten message needs, each once. Pictures on other sites stay there, but not the videos of GIFs.
    func downloads(of message: JSON) -> [String] {
        var found: [String] = []
        func search(_ json: JSON?, key: String = "") {
            for element in json?.arrayValue ?? [] { search(element, key: key) }
            for member in json?.objectValue?.members ?? [] {
                let isShown =
                    member.key == "iconUrl"
                    || member.key == "url" && ["image", "thumbnail", "images", "media", "file"].contains(key)
                if isShown, let url = member.value.stringValue, addresses.isAttachment(url) { found.append(url) }
                search(member.value, key: member.key)
            }
        }
        for part in [message, message["forwardedMessage"] ?? .null] {
            found += part.elements("attachments").compactMap { $0["url"]?.stringValue }
            found += part.elements("embeds").compactMap { $0["video"]?["url"]?.stringValue }
            search(part["embeds"])
        }
        search(message["flux"]?["components"])
        var seen: Set<String> = []
        return Array(found.filter { seen.insert($0).inserted }.prefix(60))
    }
}
