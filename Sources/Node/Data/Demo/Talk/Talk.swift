import FluxCore

/// The conversation in one channel, as it is written down for the demo:
///
///     == 3w thu 17:04             a talk begins: three weeks before this one, on a Thursday; also `2d 18:30` and `25m`
///     jonas: Who has the drill?   somebody says something
///       It was in the shed.       what is indented belongs to it
///     * 👍 maren tom              reactions to it
///     * pinned tom                it was pinned, edited, or came with a file
///     * edited
///     * file lake.png The lake
///     maren > jonas: I do.        answers what Jonas said last
///     lin joined
///
/// Times are UTC. The pauses between messages follow from who speaks.
struct Talk {
    /// One message.
    struct Line {
        var speaker: String
        var at: Timestamp
        var text = ""
        var hasJoined = false
        /// Which line of the talk it answers.
        var answers: Int?
        var isEdited = false
        var pinnedBy: String?
        var reactions: [(emoji: String, people: [String])] = []
        var files: [(name: String, description: String)] = []
    }

    /// A mistake in what is written down.
    struct Mistake: Error, CustomStringConvertible {
        let description: String
    }

    private(set) var lines: [Line] = []
    private var clock = Timestamp(microseconds: 0)
    private let now: Timestamp

    /// Reads a talk that is told at `now`.
    init(_ script: String, at now: Timestamp) throws(Mistake) {
        self.now = now
        for text in script.split(separator: "\n", omittingEmptySubsequences: false) {
            do throws(Mistake) {
                try read(text)
            } catch {
                throw Mistake(description: "\(error): \(text)")
            }
        }
    }

    private mutating func read(_ text: Substring) throws(Mistake) {
        if text.isEmpty || text.hasPrefix("  ") {
            // An empty line between two messages says nothing, one within a message is part of it.
            if let last = lines.indices.last, text.hasPrefix("  ") || !lines[last].text.isEmpty {
                lines[last].text += "\n" + text.dropFirst(2)
            }
        } else if text.hasPrefix("== ") {
            clock = max(try moment(text.dropFirst(3).split(separator: " ")), clock)
        } else if text.hasPrefix("* ") {
            try note(text.dropFirst(2))
        } else if text.hasSuffix(" joined"), !text.contains(":") {
            append(Line(speaker: String(text.dropLast(7)), at: clock, hasJoined: true))
        } else {
            try speech(text)
        }
    }

    private mutating func speech(_ text: Substring) throws(Mistake) {
        guard let colon = text.firstIndex(of: ":") else { throw Mistake(description: "nobody speaks") }
        let names = text[..<colon].split(separator: " ")
        guard let speaker = names.first else { throw Mistake(description: "nobody speaks") }
        var line = Line(speaker: String(speaker), at: clock)
        line.text = String(text[text.index(after: colon)...].drop { $0 == " " })
        if names.count == 3, names[1] == ">" {
            line.answers = lines.lastIndex { $0.speaker == names[2] }
            guard line.answers != nil else { throw Mistake(description: "nothing to answer") }
        }
        append(line)
    }

    private mutating func append(_ line: Line) {
        if let last = lines.indices.last {
            while lines[last].text.hasSuffix("\n") { lines[last].text.removeLast() }
        }
        var line = line
        line.at = clock
        let isGoingOn = lines.last?.speaker == line.speaker
        clock = clock.adding(seconds: isGoingOn ? 14 : 35 + Int64(lines.count * 37 % 95))
        lines.append(line)
    }

    private mutating func note(_ text: Substring) throws(Mistake) {
        guard let last = lines.indices.last else { throw Mistake(description: "a note on nothing") }
        let words = text.split(separator: " ").map(String.init)
        switch words.first {
        case "edited": lines[last].isEdited = true
        case "pinned" where words.count == 2: lines[last].pinnedBy = words[1]
        case "file" where words.count >= 2:
            lines[last].files.append((words[1], words.dropFirst(2).joined(separator: " ")))
        case let emoji? where words.count >= 2: lines[last].reactions.append((emoji, Array(words.dropFirst())))
        default: throw Mistake(description: "a note that is not known")
        }
    }

    private static let day: Int64 = 86_400
    private static let weekdays = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]

    private func moment(_ words: [Substring]) throws(Mistake) -> Timestamp {
        let mistake = Mistake(description: "no such time")
        guard let first = words.first, let count = Int64(first.dropLast()) else { throw mistake }
        if first.hasSuffix("m"), words.count == 1 { return now.adding(seconds: -60 * count) }
        guard let time = words.last?.split(separator: ":").compactMap({ Int64($0) }), time.count == 2 else {
            throw mistake
        }
        let today = now.seconds / Self.day
        let date: Int64
        if first.hasSuffix("d"), words.count == 2 {
            date = today - count
        } else if first.hasSuffix("w"), words.count == 3, let weekday = Self.weekdays.firstIndex(of: String(words[1])) {
            // 1970 began on a Thursday.
            date = today - (today + 3) % 7 - 7 * count + Int64(weekday)
        } else {
            throw mistake
        }
        return Timestamp(milliseconds: (date * Self.day + time[0] * 3_600 + time[1] * 60) * 1_000)
    }
}
