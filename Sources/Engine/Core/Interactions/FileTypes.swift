/// The `file_types` of an upload in a modal, or of a command's option: groups such as `image`, and extensions such as `.pdf`.
package enum FileTypes {
    private static let groups = [
        "image": [".png", ".gif", ".jpg", ".jpeg", ".jfif", ".webp", ".avif"],
        "video": [".mp4", ".mov", ".qt", ".webm"],
        "audio": [".mp3", ".m4a", ".wav", ".ogg", ".opus", ".flac"],
    ]

    /// The list in lower case; nil where it is missing or empty.
    static func read(from reader: inout BodyReader) -> JSON? {
        guard let given = reader.list("file_types", count: 0...10).value, !given.isEmpty else { return .none }
        let types = given.compactMap(\.stringValue).filter { (2...32).contains($0.utf8.count) }.map { $0.lowercased() }
            .filter {
                groups[$0] != nil || $0.hasPrefix(".") && !$0.utf8.contains { $0 <= 0x20 || $0 == UInt8(ascii: ",") }
            }
        if types.count < given.count {
            reader.refuse(
                "file_types", code: "BASE_TYPE_CHOICES",
                message: "Each must be image, video, audio, or an extension with its dot.")
        }
        return .array(types.map(JSON.string))
    }

    /// Whether a file of this name may be given. As on Discord, only the name counts.
    package static func allow(_ filename: String, types: [JSON]) -> Bool {
        let name = filename.lowercased()
        return types.isEmpty
            || types.compactMap(\.stringValue).flatMap { groups[$0] ?? [$0] }.contains(where: name.hasSuffix)
    }
}
