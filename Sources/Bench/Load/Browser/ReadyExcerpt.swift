import FluxCore
import Foundation

/// Finds what a run needs in a READY or GUILD_CREATE. Parsing all of a large one would cost more than the node takes to make it.
///
/// It relies on how Flux writes them: without spaces, and with each object's id first. A channel that it misses is a violation.
struct ReadyExcerpt {
    /// Ends with a NUL, which JSON cannot contain.
    private var text: [UInt8]

    init(_ json: consuming [UInt8]) {
        text = json
        text.append(0)
    }

    /// A READY with one guild, which has only these channels.
    func ready(channels: [UInt64]) -> JSON {
        let objects = channels.flatMap { values(at: #"{"id":"\#($0)""#, skipping: 0) }
        let guild: JSON = [
            "channels": .array(objects.filter { $0["type"] != nil }),
            "unavailable": .bool(find(#""unavailable":true"#) != nil),
        ]
        return [
            "session_id": values(at: #""session_id":"#, skipping: 13).first ?? .null,
            "watch": .bool(find(#""watch":true"#) != nil), "guilds": [guild],
            "read_state": ["entries": .array(objects.filter { $0["mention_count"] != nil })],
        ]
    }

    private func values(at pattern: String, skipping count: Int) -> [JSON] {
        var (found, position): ([JSON], Int) = ([], 0)
        // The buffer does not escape, and `JSONExtent` stays within it.
        text.withUnsafeBytes { bytes in
            while let start = find(pattern, from: position), let end = JSONExtent.end(of: bytes, from: start + count) {
                found.append((try? JSON.parse(bytes[(start + count)..<end])) ?? .null)
                position = end
            }
        }
        return found
    }

    private func find(_ pattern: String, from start: Int = 0) -> Int? {
        guard start < text.count else { return nil }
        // `strstr` begins within the text, and stops at its NUL.
        return text.withUnsafeBytes { bytes in
            guard let base = bytes.baseAddress?.assumingMemoryBound(to: CChar.self) else { return nil }
            return strstr(base + start, pattern).map { UnsafePointer($0) - base }
        }
    }
}
