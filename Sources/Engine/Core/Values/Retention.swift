/// How long a guild or a channel keeps messages and files, counted from their sending. Nil is for ever.
package struct Retention: Sendable, Equatable {
    /// What is due for a message.
    package enum Verdict: Sendable { case keep, removeFiles, delete }

    /// Up to ten years.
    package static let seconds = 1...(3_650 * 86_400)
    /// Marks a message whose files have expired, so that imports and the bridge neither restore them nor pass their loss on.
    package static let filesExpiredFlag = 1 << 27

    package var messageSeconds: Int?
    package var fileSeconds: Int?
    package var keepsPinned: Bool

    package init(messageSeconds: Int? = nil, fileSeconds: Int? = nil, keepsPinned: Bool = true) {
        self.messageSeconds = messageSeconds
        self.fileSeconds = fileSeconds
        self.keepsPinned = keepsPinned
    }

    /// Reads a request. An unknown key is refused, because a mistyped one would silently keep what should go.
    package init(json: JSON) throws(APIError) {
        var reader = BodyReader(json)
        messageSeconds = reader.integer("message_seconds", in: Self.seconds).value
        fileSeconds = reader.integer("file_seconds", in: Self.seconds).value
        keepsPinned = reader.bool("keep_pinned").value ?? true
        let known = ["message_seconds", "file_seconds", "keep_pinned"]
        if json.objectValue?.members.contains(where: { !known.contains($0.key) }) == true {
            reader.refuse(code: "BASE_TYPE_INVALID", message: "The keys are \(known.joined(separator: ", ")).")
        }
        if let messageSeconds, let fileSeconds, fileSeconds > messageSeconds {
            reader.refuse("file_seconds", code: "NUMBER_TYPE_MAX", message: "Files cannot outlast their messages.")
        }
        try reader.finish()
    }

    package var json: JSON {
        [
            "message_seconds": messageSeconds.map { JSON($0) } ?? .null,
            "file_seconds": fileSeconds.map { JSON($0) } ?? .null, "keep_pinned": .bool(keepsPinned),
        ]
    }

    /// Seconds between two searches for what has expired; nil if nothing expires.
    package var checkInterval: Int? { (fileSeconds ?? messageSeconds).map { min(max($0 / 24, 60), 3_600) } }

    /// Messages below this id have expired.
    package func messageCutoff(at now: Timestamp) -> MessageID { Self.cutoff(messageSeconds, now) }

    /// The files of messages below this id have expired.
    package func fileCutoff(at now: Timestamp) -> MessageID { Self.cutoff(fileSeconds ?? messageSeconds, now) }

    /// A message of which nothing would be left goes with its files.
    package func verdict(on message: Message, startsPinnedPost: Bool = false, at now: Timestamp) -> Verdict {
        if keepsPinned, message.pinned || startsPinnedPost { return .keep }
        if message.id < messageCutoff(at: now) { return .delete }
        guard message.id < fileCutoff(at: now), !message.attachments.isEmpty else { return .keep }
        var rest = message
        rest.attachments = []
        return rest.isEmpty ? .delete : .removeFiles
    }

    private static func cutoff(_ seconds: Int?, _ now: Timestamp) -> MessageID {
        seconds.map { .lowest(atMilliseconds: now.adding(seconds: -Int64($0)).milliseconds) } ?? MessageID(0)
    }
}

extension Message {
    /// Whether retention has taken files off it.
    package var hasExpiredFiles: Bool { flags & Retention.filesExpiredFlag != 0 }
}
