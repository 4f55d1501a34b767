import FluxCore
import Testing

@testable import flux_bench

struct ReadyExcerptTests {
    private let channel: JSON = ["id": "12", "type": 0, "topic": #"{"id":"12"} "unavailable":true"#, "last_seq": 3]
    private let entry: JSON = ["id": "12", "mention_count": 2]

    private func ready(_ channels: [JSON]) -> JSON {
        [
            "session_id": "a", "watch": true, "guilds": [["channels": .array(channels), "unavailable": false]],
            "read_state": ["entries": [entry]],
        ]
    }

    @Test func itKeepsTheRunsChannelsAndTakesNoTextForAKey() {
        let whole = ready([["id": "123", "type": 0], channel])
        #expect(ReadyExcerpt(whole.encoded()).ready(channels: [12, 7]) == ready([channel]))
    }

    @Test func aTruncatedEventGivesAWholeChannelOrNone() {
        let bytes = ready([channel]).encoded()
        for count in bytes.indices {
            let found = ReadyExcerpt(Array(bytes[..<count])).ready(channels: [12]).elements("guilds")[0].elements(
                "channels")
            #expect(found.isEmpty || found == [channel])
        }
    }
}
