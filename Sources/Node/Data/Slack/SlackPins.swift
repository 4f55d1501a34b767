import FluxCore

/// The pins of one channel. An export lists them with the channel, and only sometimes marks the messages too.
struct SlackPins {
    struct Pin {
        /// When it was pinned, if the export says so.
        let time: Timestamp?

        fileprivate init(seconds: JSON?) {
            time = seconds?.intValue.flatMap { SlackIdentifiers.microseconds(String($0)) }.map {
                Timestamp(microseconds: $0)
            }
        }
    }

    /// By a message's `ts`, or by a file's id.
    private var pins: [String: Pin] = [:]

    init(channel: JSON = .null) {
        for entry in channel.elements("pins") {
            if let id = entry["id"]?.stringValue { pins[id] = Pin(seconds: entry["created"]) }
        }
    }

    /// Nil unless the message, or a file of it, is pinned.
    func pin(of message: JSON) -> Pin? {
        let names = [message["ts"]] + SlackFormat.files(of: message).map { $0["id"] }
        if let listed = names.compactMap({ $0?.stringValue }).compactMap({ pins[$0] }).first { return listed }
        return message.elements("pinned_to").isEmpty ? nil : Pin(seconds: message["pinned_info"]?["pinned_ts"])
    }
}
