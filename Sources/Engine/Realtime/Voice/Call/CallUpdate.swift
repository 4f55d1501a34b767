import FluxCluster
import FluxCore

/// The whole state of a call, for one recipient. Their actor derives the events, so the next news makes up for a lost one.
struct CallUpdate: WireStruct, Equatable {
    var channelID: ChannelID
    /// Empty when the call is over.
    var states: [VoiceState] = []
    var ringing: [UserID] = []
    /// The `d` of CHANNEL_CREATE, in case the DM is closed.
    var opening: [UInt8] = []
    /// Whether nothing has changed since the last news.
    var isRepeat = false

    func events(since known: CallUpdate?) -> [(kind: EventKind, body: [UInt8])] {
        // Without `known`, an earlier owner of the user may have shown the call.
        if known == nil, states.isEmpty { return isRepeat ? [] : [(.callDelete, body())] }
        let before = known?.states ?? []
        let left = before.filter { old in !states.contains { $0.userID == old.userID } }.map(\.ended)
        var events: [(kind: EventKind, body: [UInt8])] = known == nil ? [(.callCreate, body())] : []
        for state in left + states.filter({ !before.contains($0) }) {
            events.append((.voiceStateUpdate, state.encoded(in: nil)))
        }
        if states.isEmpty {
            events.append((.callDelete, body()))
        } else if let known, known.ringing != ringing {
            events.append((.callUpdate, body()))
        }
        return events
    }

    /// The `d` of the three call events.
    func body(for session: SessionKey? = nil) -> [UInt8] {
        var writer = JSONWriter()
        writer.beginObject()
        if let session { writer.field("session_id", session.description) }
        writer.field("channel_id", channelID)
        writer.field("ringing", ringing)
        writer.key("voice_states")
        writer.beginArray()
        for state in states { writer.raw(state.encoded(in: nil)) }
        writer.endArray()
        writer.endObject()
        return writer.bytes
    }
}
