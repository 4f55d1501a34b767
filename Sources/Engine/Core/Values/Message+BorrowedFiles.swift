/// A borrowed file was uploaded with another message. A forward, or its address in an embed or a component, shows it here too.
extension Message {
    /// Whether it shows any uploaded file, its own or a borrowed one.
    public var showsFiles: Bool { !attachments.isEmpty || permissionsToBorrow().contains(.attachFiles) }

    /// Its own stickers, and those of a message that it forwards.
    package var shownStickers: [Snowflake] {
        let forwarded = (snapshots.arrayValue ?? []).flatMap { $0["message"]?.elements("sticker_items") ?? [] }
        return stickers.map(\.id) + forwarded.compactMap { $0["id"]?.snowflakeValue }
    }

    /// Whether an embed or a button links to an uploaded file. Such a link is stored without its scheme and host.
    public var linksToFiles: Bool {
        [embeds, components, snapshots].contains { !$0.uploads(under: Self.linkKeys).isEmpty }
    }

    /// The permissions that its author needs for what it borrows: the same as for posting that anew.
    /// - Parameter former: the message before an edit. What that showed already needs none.
    public func permissionsToBorrow(since former: Message? = nil) -> Permissions {
        var needed: Permissions = []
        if !borrowedFiles.isSubset(of: former?.borrowedFiles ?? []) { needed = [.attachFiles, .embedLinks] }
        // An edit cannot change a snapshot.
        guard former == nil else { return needed }
        for case let snapshot? in (snapshots.arrayValue ?? []).map({ $0["message"] }) {
            if snapshot["attachments"]?.arrayValue?.isEmpty == false { needed.insert(.attachFiles) }
            if snapshot["embeds"]?.arrayValue?.isEmpty == false { needed.insert(.embedLinks) }
            if !snapshot.uploads(under: Self.mediaKeys).isEmpty { needed.formUnion([.attachFiles, .embedLinks]) }
        }
        return needed
    }

    /// The members whose address a client loads and shows.
    private static let mediaKeys = FileAddress.mediaKeys.union(["icon_url"])
    /// The members whose address a reader can follow.
    private static let linkKeys: Set<String> = ["", "embeds", "author", "components", "accessory"]

    /// Whole addresses are compared, because one can begin like a file of the message and lead elsewhere.
    private var borrowedFiles: Set<[UInt8]> {
        let shown = embeds.uploads(under: Self.mediaKeys) + components.uploads(under: Self.mediaKeys)
        guard !shown.isEmpty else { return [] }
        return Set(shown).subtracting(
            attachments.map { Array(FileAddress.storedAddress(of: $0, in: fileChannelID).utf8) })
    }
}

extension JSON {
    /// The addresses of uploaded files under these keys. A `url` counts under the key of its object, which is empty at the top.
    fileprivate func uploads(under keys: Set<String>, key: String = "") -> [[UInt8]] {
        switch self {
        case .string(let text): keys.contains(key) && FileAddress.isUpload(text) ? [Array(text.utf8)] : []
        case .array(let elements): elements.flatMap { $0.uploads(under: keys, key: key) }
        case .object(let object):
            object.members.flatMap { $0.value.uploads(under: keys, key: $0.key == "url" ? key : $0.key) }
        default: []
        }
    }
}
