/// A poll as its sender wants it.
public struct PollForm: Sendable, Equatable {
    /// The poll object without its end.
    private let poll: JSONObject
    /// How long it is open.
    private let hours: Int

    /// Nil where the key is missing or null, or something is wrong with it.
    static func read(from reader: inout BodyReader) -> PollForm? {
        reader.part("poll") { PollForm(&$0) }.value
    }

    private init(_ reader: inout BodyReader) {
        var poll = JSONObject()
        poll["question"] = reader.require("question", reader.part("question") { Self.media(&$0, length: 300) })
        var number = 0
        let answers = reader.parts("answers", count: 1...10) { answer in
            number += 1
            return JSON(members: [
                "answer_id": JSON(number),
                "poll_media": answer.require(
                    "poll_media", answer.part("poll_media") { Self.media(&$0, length: 55, mayHaveEmoji: true) }),
            ])
        }
        poll["answers"] = .array(reader.require("answers", answers) ?? [])
        poll["allow_multiselect"] = .bool(reader.bool("allow_multiselect").value ?? false)
        poll["layout_type"] = JSON(reader.choice("layout_type", of: [1]).value ?? 1)
        hours = reader.integer("duration", in: 1...32 * 24).value ?? 24
        self.poll = poll
    }

    private static func media(_ reader: inout BodyReader, length: Int, mayHaveEmoji: Bool = false) -> JSON {
        JSON(members: [
            "text": reader.require("text", reader.text("text", length: 1...length)).map(JSON.string),
            "emoji": mayHaveEmoji ? reader.emoji("emoji").value : nil,
        ])
    }

    /// The poll object of a message that is sent at this moment.
    public func json(sentAt moment: Timestamp) -> JSON {
        var json = poll
        json["expiry"] = .string(moment.adding(seconds: Int64(hours) * 3600).iso8601)
        return .object(json)
    }
}
