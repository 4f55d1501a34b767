import FluxCore
import Testing

/// Seeded changes of valid commands, modals and inputs. `test_interactions.py` has the examples.
struct InteractionTests {
    private func json(_ text: String) -> JSON { try! JSON.parse(Array(text.utf8)) }

    /// Replaces about one value in thirty.
    private func changed(_ value: JSON, _ random: inout SplitMix64) -> JSON {
        if random.next() % 30 == 0 {
            let others: [JSON] = [
                nil, true, "", "a", "B", "\0", -1, 0, 1, 3, 4, 10, 22, 1.5, 1e300, JSON(Int.max), [], [:], [value],
            ]
            return others.randomElement(using: &random)!
        }
        if let elements = value.arrayValue { return .array(elements.map { changed($0, &random) }) }
        guard let object = value.objectValue else { return value }
        return .object(JSONObject(object.members.map { .init(key: $0.key, value: changed($0.value, &random)) }))
    }

    @Test func acceptedCommandsAndOptionsAreAcceptedAgainUnchanged() throws {
        let body = json(
            """
            {"name":"a","description":"d","name_localizations":{"de":"ä"},"options":[{"type":1,"name":"s","description":"d","options":[
            {"type":4,"name":"n","description":"d","required":true,"min_value":1,"max_value":9},
            {"type":3,"name":"t","description":"d","min_length":1,"max_length":3,"choices":[{"name":"A","value":"a"}]}]}]}
            """)
        let use = json(#"{"options":[{"name":"s","options":[{"name":"n","value":2},{"name":"t","value":"a"}]}]}"#)
        var (random, accepted) = (SplitMix64(seed: 1), 0)
        for _ in 0..<3_000 {
            guard let definition = try? CommandDefinition(body: changed(body, &random)) else { continue }
            #expect(try CommandDefinition(body: definition.json) == definition)
            let command = ApplicationCommand(
                id: Snowflake(1), applicationID: Snowflake(2), guildID: nil, version: Snowflake(3),
                definition: definition)
            var (input, again) = (InteractionInput(), InteractionInput())
            guard (try? input.read(changed(use, &random), for: command, isAutocomplete: false)) != nil else { continue }
            try again.read(input.data, for: command, isAutocomplete: false)
            #expect(again.data == input.data)
            accepted += 1
        }
        #expect((100..<2_500).contains(accepted))
    }

    @Test func acceptedModalsAndAnswersAreAcceptedAgainUnchanged() throws {
        let body = json(
            """
            {"type":9,"data":{"custom_id":"m","title":"T","components":[
            {"type":1,"components":[{"type":4,"custom_id":"t","min_length":1,"max_length":3}]},
            {"type":18,"label":"L","component":{"type":22,"custom_id":"c","max_values":1,"options":[{"label":"A","value":"a"}]}}]}}
            """)
        let filled = json(
            """
            {"type":5,"application_id":"2","channel_id":"4",
            "data":{"id":"1","components":[{"custom_id":"t","value":"ab"},{"custom_id":"c","values":["a"]}]}}
            """)
        let opener = Interaction(
            id: Snowflake(1), kind: .command, applicationID: Snowflake(2), userID: Snowflake(3), channelID: Snowflake(4)
        )
        var (random, accepted) = (SplitMix64(seed: 2), 0)
        for _ in 0..<3_000 {
            guard let modal = try? InteractionResponse(changed(body, &random), to: opener), modal.kind == .modal else {
                continue
            }
            #expect(try InteractionResponse(["type": 9, "data": modal.data], to: opener).data == modal.data)
            var (input, again) = (InteractionInput(), InteractionInput())
            guard (try? input.read(InteractionRequest(changed(filled, &random)).data, forModal: modal.data)) != nil
            else { continue }
            try again.read(input.data, forModal: modal.data)
            #expect(again.data == input.data)
            accepted += 1
        }
        #expect((100..<2_500).contains(accepted))
    }
}
