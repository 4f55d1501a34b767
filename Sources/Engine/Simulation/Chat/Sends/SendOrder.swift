import FluxCore

/// Where the sends of one client stand: in each channel in the order in which they were made.
struct SendOrder {
    struct Place {
        let number: Int
        let sequence: SequenceNumber
    }

    /// By channel, in the order of sending.
    private var places: [ChannelID: [Place]] = [:]
    /// Sends that have failed once: a repeat stands behind later ones (protocol 10.2).
    private var excused: Set<Int> = []

    /// A try of a send has failed.
    mutating func excuse(_ number: Int) { excused.insert(number) }

    /// A send is durable. - Returns: one that was made before it and stands behind it, or the other way round.
    mutating func acknowledged(_ number: Int, in channel: ChannelID, at sequence: SequenceNumber) -> Place? {
        guard !excused.contains(number) else { return nil }
        var sent = places[channel] ?? []
        let index = sent.lastIndex { $0.number < number }.map { $0 + 1 } ?? 0
        sent.insert(Place(number: number, sequence: sequence), at: index)
        places[channel] = sent
        if index > 0, sent[index - 1].sequence > sequence { return sent[index - 1] }
        if index + 1 < sent.count, sent[index + 1].sequence < sequence { return sent[index + 1] }
        return nil
    }
}
