import FluxCore
import FluxStore

/// The body of a search's response (docs/api/search.md).
struct SearchResults {
    /// The members of a hit whose texts are searched, and the keys of those texts at any depth.
    private static let searchedMembers = [
        "content", "attachments", "embeds", "components", "poll", "message_snapshots", "thread_name",
    ]
    private static let textKeys = FoundMessages.searchedKeys.union(["thread_name"])

    let found: MessageSearch.Hits
    /// Those of the page that still stand.
    let hits: [HitReader.Hit]
    let reader: UserID
    let listsThreads: Bool

    var json: JSON {
        let inThreads = hits.compactMap { listsThreads && $0.thread?.id == $0.message.channelID ? $0.thread : nil }
        let threads = Dictionary(inThreads.map { ($0.id, $0) }) { first, _ in first }.sorted { $0.key < $1.key }
            .map { _, thread in JSON.written { thread.write(to: &$0, reader: reader) } }
        return [
            "threads": .array(threads), "members": .array(threads.compactMap { $0["member"] }),
            "total_results": JSON(found.total - found.page.count + hits.count), "exact_total": .bool(found.isCounted),
            "messages": .array(hits.map { [json(of: $0)] }),
            "doing_deep_historical_index": .bool(found.coverage != .complete),
            "terms": .array(found.terms.map(Self.json)), "suggestion": found.suggestion.map(JSON.string) ?? .null,
            "partial": .bool(found.isPartial), "continue_from": found.continuation.map { JSON($0) } ?? .null,
        ]
    }

    private static func json(of term: MessageSearch.Term) -> JSON {
        [
            "text": .string(term.text), "excluded": .bool(term.isExcluded), "quoted": .bool(term.isQuoted),
            "prefix": .bool(term.isPrefix),
        ]
    }

    private func json(of hit: HitReader.Hit) -> JSON {
        var added = [JSONObject.Member(key: "hit", value: true)]
        if let guild = hit.guild { added.append(.init(key: "guild_id", value: JSON(guild))) }
        if let thread = hit.thread { added.append(.init(key: "thread_name", value: .string(thread.name))) }
        let message = hit.json.overlaid(with: .object(JSONObject(added)))
        let marked = highlights(in: message.keeping(Self.searchedMembers), at: [])
        return message.overlaid(with: ["highlights": .array(marked)])
    }

    private func highlights(in json: JSON, at path: [String]) -> [JSON] {
        switch json {
        case .array(let elements):
            return elements.enumerated().flatMap { highlights(in: $1, at: path + [String($0)]) }
        case .object(let object):
            return object.members.flatMap { highlights(in: $0.value, at: path + [$0.key]) }
        case .string(let text) where Self.textKeys.contains(path.last ?? ""):
            let ranges = found.highlights(in: text).map { JSON.array([JSON($0.lowerBound), JSON($0.upperBound)]) }
            return ranges.isEmpty ? [] : [["field": .string(path.joined(separator: ".")), "ranges": .array(ranges)]]
        default: return []
        }
    }
}
