import FluxCore
import FluxFuzzing
import Testing

@Suite struct EventPartsTests {
    /// Sends an event to a client, and returns what travelled.
    @discardableResult
    private func send(_ event: JSON, to held: inout HeldParts, size: Int = 4_096) throws -> String {
        let whole = event.encoded()
        let response = try #require(PartsClaim(held.claim)).response(with: EventParts(whole, size: size))
        let rebuilt = held.take(try JSON.parse(response))
        #expect(rebuilt == whole)
        return String(decoding: response, as: UTF8.self)
    }

    private func channel(_ number: Int, seq: Int = 0) -> JSON {
        [
            "id": JSON(Snowflake(1 << 60 + UInt64(number) << 22)),
            "permission_overwrites": [["id": "1152921504606846000"]],
            "topic": .string(String(repeating: "é\"", count: 80)),
            "last_message_id": seq == 0 ? .null : JSON(Snowflake(1 << 61 + UInt64(seq))), "last_seq": JSON(seq),
            "default_auto_archive_duration": 1_440,
        ]
    }

    @Test func onlyWhatChangedTravels() throws {
        var held = HeldParts(seed: 1, keepsContent: true)
        var channels = (0..<300).map { channel($0) }
        let whole = try send(.array(channels), to: &held).utf8.count
        #expect(try send(.array(channels), to: &held).utf8.count < 100)
        #expect(held.claim.encoded().count < whole / 100)
        channels = (0..<300).map { channel($0, seq: $0 * 7) }
        #expect(try !send(.array(channels), to: &held).contains("topic"))
        for index in [0, 100, 200] {
            channels.remove(at: index)
            #expect(try send(.array(channels), to: &held).utf8.count < whole / 5)
        }
    }

    @Test func anyEventFollowsAnyOther() async throws {
        var random = RandomJSON(generator: SeededGenerator(seed: 1))
        var generator = FuzzGenerator(seed: 2)
        var held = HeldParts(seed: 3, keepsContent: true)
        var objects = [JSON](repeating: .null, count: 6)
        let keys = ["id", "last_seq", "epoch", "users", "x\"nonce", "name"]
        for await _ in GivingWay(0..<FuzzBudget.inputs / 20) {
            let members = (0..<generator.below(4)).map { _ in
                JSONObject.Member(
                    key: generator.pick(keys),
                    value: generator.oneIn(5) ? "\u{C},last_seq\":\u{301}{\"id\":" : random.value(depth: 4))
            }
            objects[generator.below(objects.count)] = .object(JSONObject(members))
            try send(.array(Array(objects.prefix(generator.below(9)))), to: &held, size: generator.pick([0, 64]))
        }
    }

    @Test func damagedClaimsAndResponsesAreReadOrRefused() async throws {
        var generator = FuzzGenerator(seed: 4)
        var held = HeldParts(seed: 5, keepsContent: true)
        let event = JSON.array([channel(1), channel(2)])
        try send(event, to: &held, size: 64)
        let parts = EventParts(event.encoded(), size: 64)
        var accepted = 0
        for await _ in GivingWay(0..<FuzzBudget.inputs / 10) {
            guard let claim = PartsClaim(generator.mutate(held.claim)) else { continue }
            accepted += 1
            var copy = held
            _ = copy.take(generator.mutate(try JSON.parse(claim.response(with: parts))))
        }
        #expect(accepted > 0)
    }

    @Test func everyByteAndTheSeedCount() throws {
        var hashes: Set<String?> = []
        for seed: UInt64 in 0..<2 {
            for index in 0..<70 {
                var held = HeldParts(seed: seed, keepsContent: true)
                try send(.string(String((0..<70).map { $0 == index ? "b" : "a" })), to: &held)
                hashes.insert(held.claim["hashes"]?.stringValue)
            }
        }
        #expect(hashes.count == 140)
    }
}
