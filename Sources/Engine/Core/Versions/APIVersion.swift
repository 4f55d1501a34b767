/// A version of Discord's API that a client names in a path or in the gateway's URL (docs/api/compatibility.md).
///
/// Flux itself speaks only the newest. The edges translate for older ones, and all their differences stand in this file.
package enum APIVersion: Int, Sendable, Comparable {
    case v6 = 6
    case v7, v8, v9, v10

    /// The version by which to read a client that names none. Discord's default is 6; Flux answers such a client in 10.
    package static let unnamed = APIVersion.v6

    package init?(_ text: Substring) {
        guard let number = Int(text), String(number) == text else { return nil }
        self.init(rawValue: number)
    }

    package static func < (left: APIVersion, right: APIVersion) -> Bool { left.rawValue < right.rawValue }

    /// Whether a bot must name its intents.
    package var needsIntents: Bool { self >= .v8 }
    /// Whether `reason` in a query or a body stands for the header `X-Audit-Log-Reason`.
    package var takesReasonParameter: Bool { self < .v10 }
    /// Whether responses and events have to pass `downgraded`.
    package var hasOlderObjects: Bool { self < .v8 }
}

// MARK: - Requests

extension APIVersion {
    /// A path below `/api`, with today's names for its segments.
    package func upgraded(path: Substring) -> Substring {
        guard self < .v8 else { return path }
        if path.hasPrefix("/invite/") { return "/invites/" + path.dropFirst("/invite/".count) }
        if path.hasSuffix("/messages/bulk_delete") { return path.dropLast("_delete".count) + "-delete" }
        return path
    }

    /// Today's name of a query parameter.
    package func upgraded(parameter name: String) -> String {
        self < .v8 && name.hasSameBytes(as: "delete-message-days") ? "delete_message_days" : name
    }

    /// A request's body as version 10 would have it.
    package func upgraded(body: JSON) -> JSON {
        guard self < .v10, var object = body.objectValue else { return body }
        if let embed = object["embed"], object["embeds"]?.isNull ?? true {
            object["embeds"] = .array(embed.isNull ? [] : [embed])
        }
        guard self < .v8 else { return .object(object) }
        if let channels = object["channels"]?.arrayValue {
            object["channels"] = .array(channels.map(Self.numberingOverwrites))
        }
        return Self.numberingOverwrites(of: Self.numbering(.object(object)))
    }

    private static func numberingOverwrites(of channel: JSON) -> JSON {
        guard let overwrites = channel["permission_overwrites"]?.arrayValue else { return channel }
        return channel.overlaid(with: ["permission_overwrites": .array(overwrites.map(numbering))])
    }

    private static func numbering(_ overwrite: JSON) -> JSON {
        guard let type = overwrite["type"], let number = overwriteTypes.firstIndex(of: type) else { return overwrite }
        return overwrite.overlaid(with: ["type": JSON(number)])
    }

    private static let overwriteTypes: [JSON] = ["role", "member"]
}

// MARK: - Responses and events

extension APIVersion {
    /// The JSON of a response in this version. Bytes that are no JSON document stay as they are.
    package func downgraded(_ bytes: [UInt8]) -> [UInt8] {
        guard hasOlderObjects, let json = try? JSON.parse(bytes) else { return bytes }
        return Self.older(json).encoded()
    }

    /// The `d` of an event in this version; nil where it is the same.
    package func downgraded(_ body: [UInt8], of kind: EventKind) -> [UInt8]? {
        switch kind {
        case .ready:
            let head = #"{"v":10"#.utf8
            guard body.starts(with: head) else { return nil }
            return downgraded(Array(#"{"v":\#(rawValue)"#.utf8) + body.dropFirst(head.count))
        case .guildCreate, .guildUpdate, .guildRoleCreate, .guildRoleUpdate, .guildMembersChunk, .channelCreate,
            .channelUpdate, .channelDelete, .presenceUpdate, .messageCreate, .messageUpdate:
            return hasOlderObjects ? downgraded(body) : nil
        default:
            return nil
        }
    }

    /// Objects are told by their keys, because many responses and events hold the same ones.
    private static func older(_ json: JSON) -> JSON {
        if let elements = json.arrayValue { return .array(elements.map(older)) }
        guard let members = json.objectValue?.members else { return json }
        var object = JSONObject(members.map { JSONObject.Member(key: $0.key, value: older($0.value)) })
        func has(_ keys: String...) -> Bool { keys.allSatisfy { json[$0] != nil } }
        if has("mention_everyone", "author") {
            // Replies and the answers to commands had no types of their own.
            if [19, 20, 23].contains(json["type"]?.intValue) { object["type"] = 0 }
        } else if has("permissions", "hoist") || has("permissions", "features") {
            narrow("permissions", of: &object)
        } else if has("allow", "deny"), let type = json["type"]?.intValue, overwriteTypes.indices.contains(type) {
            object["type"] = overwriteTypes[type]
            narrow("allow", of: &object)
            narrow("deny", of: &object)
        } else if has("activities", "status") {
            object["game"] = .some(json.elements("activities").first ?? .null)
        } else if has("widget_enabled") {
            object["embed_enabled"] = json["widget_enabled"]
            object["embed_channel_id"] = json["widget_channel_id"]
        } else if has("global"), let seconds = json["retry_after"]?.doubleValue {
            object["retry_after"] = JSON(milliseconds(seconds))
        }
        return .object(object)
    }

    /// Permissions were numbers of 31 bits, with all bits as a string beside them.
    private static func narrow(_ key: String, of object: inout JSONObject) {
        guard let whole = object[key], let permissions = Permissions(json: whole) else { return }
        object[key] = JSON(Int(permissions.rawValue & 0x7FFF_FFFF))
        object[key + "_new"] = whole
    }

    /// Rounded up, so that a client which waits so long is welcome.
    package static func milliseconds(_ seconds: Double) -> Int {
        Int((min(max(seconds, 0), 1e9) * 1_000).rounded(.up))
    }
}
