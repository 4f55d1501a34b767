import FluxAPI
import FluxCore
import FluxStore

/// A scheduled event of the demo.
struct DemoEvent {
    static let all = [
        DemoEvent(
            guild: "Larch Hut Club", name: "Sunrise walk to the lake", by: "greta",
            text: "Two easy hours up, breakfast at the water. Bring a head torch and a mug.",
            location: "The hut's front door", inDays: 5, hour: 5, hours: 4, cover: "lake",
            interested: ["greta", "jonas", "maren", "ravi", "tom"]),
        DemoEvent(
            guild: "Larch Hut Club", name: "Stove talk", by: "nia", text: "Who goes up next, and what the hut needs.",
            channel: "Lounge", inDays: 2, hour: 18, hours: 1, isWeekly: true, interested: ["nia", "tom", "aylin"]),
        DemoEvent(
            guild: "Sunday Choir", name: "Altos only", by: "sofia", text: "The second verse, slowly.",
            channel: "Practice-room", inDays: 3, hour: 17, hours: 1, interested: ["sofia", "greta"]),
    ]

    let guild: String
    let name: String
    let by: String
    let text: String
    var location: String?
    var channel: String?
    let inDays: Int64
    /// In UTC.
    let hour: Int64
    let hours: Int64
    var isWeekly = false
    var cover: EmbeddedPicture?
    let interested: [String]

    /// The event goes through the checks of a request.
    func statements(id: Snowflake, _ names: DemoHistoryWriter, images: ImageStore, at now: Timestamp) async throws
        -> [Statement]
    {
        guard let guildID = names.guildID else { return [] }
        let start = Timestamp(microseconds: 0).adding(seconds: (now.seconds / 86_400 + inDays) * 86_400 + hour * 3_600)
        var reader = BodyReader([
            "name": .string(name), "description": .string(text), "entity_type": location == nil ? 2 : 3,
            "entity_metadata": ["location": .string(location ?? "")],
            "channel_id": channel.flatMap { names.channels[$0] }.map { JSON($0) } ?? .null,
            "scheduled_start_time": .string(start.iso8601),
            "scheduled_end_time": .string(start.adding(seconds: hours * 3_600).iso8601),
            "recurrence_rule": isWeekly ? ["frequency": 2] : .null,
        ])
        var event = ScheduledEvent(id: id, guildID: guildID, creatorID: names.people[by])
        try event.edit(&reader, at: now)
        if let cover { event.image = try await images.keep(cover.bytes, field: "image") }
        return [.putEvent(event)]
            + interested.compactMap { names.people[$0] }.map { .setInterest(true, of: $0, in: id, guildID: guildID) }
    }
}
