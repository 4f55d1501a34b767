import FluxCluster
import FluxCore

/// Moves idle people to the guild's AFK channel (protocol 9.6).
extension VoiceCoordinator {
    /// Asks the media engine in every round, because it forgets a participant whose media end.
    func reviewIdleSeats() {
        guard let afk = venue.afk else { return }
        let (mesh, index, hostID) = (loop.services.voiceRelay.mesh, loop.index, venue.voiceHost.id)
        for seat in seats.values where seat.mayBeAFK && seat.place.room != afk.channelID {
            media?.takeActivity(of: seat.place) { [place = seat.place] wasActive in
                mesh.run(on: index) { $0.voice[hostID]?.review(place, wasActive: wasActive) }
            }
        }
    }

    private func review(_ place: MediaSeat, wasActive: Bool) {
        guard let afk = venue.afk, let seat = seats[place.user], seat.place == place else { return }
        guard let since = seat.idleSince, !wasActive, table.states[place.user]?.isStreaming == false else {
            seats[place.user]?.idleSince = loop.now
            return
        }
        // Somebody who may not join the AFK channel stays.
        guard loop.now >= since + UInt64(afk.seconds) * 1_000,
            let moved = try? decide(.move(to: afk.channelID), for: place.user)
        else { return }
        set(moved)
    }
}
