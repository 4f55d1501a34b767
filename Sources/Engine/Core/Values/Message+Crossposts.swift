/// A message of an announcement channel can be published. Each following channel then has a copy (docs/api/announcements.md).
extension Message {
    public var isCrossposted: Bool { flags & MessageLimits.crosspostedFlag != 0 }

    public var isCrosspostCopy: Bool { flags & MessageLimits.crosspostCopyFlag != 0 }

    /// The channel in the addresses of its attachments. A copy has no files of its own, and shows those of its source.
    public var fileChannelID: ChannelID { isCrosspostCopy ? reference?.channelID ?? channelID : channelID }

    /// Votes belong to one channel, and a forward or an automatic copy holds another channel's words. A follower's copy could go round in a circle.
    package var canBeCrossposted: Bool {
        kind.isSentByPeople && poll == nil && snapshots == [] && !isCopy && !isCrosspostCopy
    }

    /// Makes a copy say what its source says now; nil for a deleted one. It mentions nobody, whatever its text.
    package mutating func mirror(_ source: Message?) {
        // An edit can make a published message an automatic copy, which other guilds' readers may not read.
        let source = source?.isCopy == true ? nil : source
        // Hiding the embeds is the following guild's own choice.
        let copied = MessageLimits.senderFlags & ~MessageLimits.suppressEmbedsFlag
        flags &= ~(copied | MessageLimits.sourceDeletedFlag)
        flags |= source.map { $0.flags & copied } ?? MessageLimits.sourceDeletedFlag
        flags |= MessageLimits.crosspostCopyFlag
        content = source?.content ?? "[Original Message Deleted]"
        editedAt = source?.editedAt
        attachments = source?.attachments ?? []
        stickers = source?.stickers ?? []
        stickerIDs = stickers.map(\.id)
        components = source?.components.disablingInteractions ?? []
        embeds = []
        if let source, source.flags & MessageLimits.suppressEmbedsFlag == 0 { embeds = source.embeds }
    }
}

extension JSON {
    /// Components whose buttons and menus cannot be used, because their bot is not where the copy is. Links still work.
    fileprivate var disablingInteractions: JSON {
        if let elements = arrayValue { return .array(elements.map(\.disablingInteractions)) }
        guard var object = objectValue else { return self }
        for member in object.members where member.key == "components" || member.key == "accessory" {
            object[member.key] = member.value.disablingInteractions
        }
        if object["custom_id"]?.stringValue != nil { object["disabled"] = true }
        return .object(object)
    }
}

extension APIError {
    public static let alreadyCrossposted = APIError(
        status: 400, code: 40033, message: "This message has already been crossposted.")
    /// Polls, forwards, system messages and copies cannot be published.
    public static let cannotBeCrossposted = APIError(status: 400, code: 50068, message: "Invalid message type")
}
