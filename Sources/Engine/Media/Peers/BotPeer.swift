import FluxCore
import FluxSecurity
import NIOCore

/// A participant that speaks Discord's plain UDP protocol. It has a microphone, and hears all others.
final class BotPeer {
    let participant: Participant
    /// The body of op 4, with the key.
    private let description: JSON
    /// Nil for a bot that has not proved its address. It can speak, but does not hear.
    let path: Path?
    /// A silent bot sends nothing that proves its sender, so it never counts as lost again.
    private(set) var hasReachedPort: Bool
    private let microphone: Inlet
    private var restarts = SequenceRestarts()
    private var cipher: BotCipher
    /// The SSRCs whose people it has been told.
    private var introduced: Set<UInt32> = []
    private var nextReport: Microseconds = 0

    init(_ participant: Participant, mode: BotCipher.Mode, path: Path?) throws(MediaRefusal) {
        let key = SecureRandom.bytes(32)
        guard let cipher = BotCipher(mode, key: key) else { throw .noCipher }
        (self.participant, self.path, self.cipher) = (participant, path, cipher)
        hasReachedPort = path != nil
        description = [
            "mode": .string(mode.rawValue), "secret_key": .array(key.map { JSON(Int($0)) }), "audio_codec": "opus",
            "dave_protocol_version": 0,
        ]
        microphone = Inlet(from: participant, into: participant.room.feed(.microphone, of: participant.user))
        microphone.ssrc = participant.ssrc
        microphone.feed.layers = [microphone]
        participant.room.bots.append(self)
    }

    func close() {
        participant.room.bots.removeAll { $0 === self }
        participant.room.stopSending(microphone.feed)
    }

    /// False if the packet is not authentic.
    func take(_ datagram: ByteBuffer) -> Bool {
        guard var packet = cipher.open(datagram) else { return false }
        hasReachedPort = true
        guard packet.header.payloadType == BotCipher.opusType else { return true }
        let now = participant.turn.now
        if restarts.accept(&packet.header, at: now) {
            microphone.takeSound(packet, isRedundant: false, level: nil)
        } else {
            for held in restarts.hold(packet, at: now) { microphone.takeSound(held, isRedundant: false, level: nil) }
        }
        return true
    }

    func send(_ frame: AudioFrame, sequence: Int, from speaker: Participant) {
        guard let path, speaker !== participant, participant.grant.hears else { return }
        if !introduced.contains(speaker.ssrc) { introduce(speaker, flags: 1) }
        let header = RTPHeader(
            payloadType: BotCipher.opusType, sequence: UInt16(truncatingIfNeeded: sequence), timestamp: frame.timestamp,
            ssrc: speaker.ssrc)
        if let packet = cipher.seal(header, frame.sound) { participant.turn.send(packet, on: path) }
    }

    func introduce(_ speaker: Participant, flags: Int) {
        introduced.insert(speaker.ssrc)
        participant.tell(
            .speaking, ["user_id": JSON(speaker.user), "ssrc": JSON(Int(speaker.ssrc)), "speaking": JSON(flags)])
    }

    func forget(_ other: Participant) {
        introduced.remove(other.ssrc)
        participant.tell(.clientDisconnect, ["user_id": JSON(other.user)])
    }

    /// Repeats everything that the bot may have missed while its socket was away. discord.py also waits for the key again.
    func brief() {
        introduced = []
        participant.tell(.sessionDescription, description)
        let others = participant.room.participants.keys.filter { $0 != participant.user }
        if !others.isEmpty { participant.tell(.clientsConnect, ["user_ids": .array(others.map { JSON($0) })]) }
    }

    func tick() {
        let now = participant.turn.now
        guard now >= nextReport else { return }
        nextReport = now + 1_000_000
        if microphone.report(at: now) == nil { participant.line.note(upwardLoss: 0) }
        participant.reviewMark()
    }
}
