import FluxCluster
import FluxCore
import FluxStore
import NIOCore

/// The voice coordinators and sockets of one event loop. Confined to it. A host has a coordinator only while it has rows.
final class LoopVoice {
    private static let ticksBetweenRounds: UInt64 = 5
    /// Slots come by the dozen, and one query serves all that came within this time.
    private static let gathering = TimeAmount.milliseconds(50)

    private unowned let loop: RealtimeLoop
    private var coordinators: [Snowflake: VoiceCoordinator] = [:]
    /// The receivers of this loop's sockets, by number.
    var sockets: [UInt64: (MediaSignal) -> Void] = [:]
    /// Slots that were gained, and whose hosts have not been woken.
    private var gained: Set<Slot> = []
    private var isWaking = false
    private var ticks: UInt64 = 0

    init(loop: RealtimeLoop) { self.loop = loop }

    subscript(hostID: Snowflake) -> VoiceCoordinator? { coordinators[hostID] }

    /// The venue's coordinator, which is made if there is none. A venue that a later one has replaced gets a closed coordinator.
    func coordinator(of venue: any VoiceHostContext, epoch: Epoch) -> VoiceCoordinator {
        let known = coordinators[venue.voiceHost.id]
        if let known, known.venue === venue { return known }
        let coordinator = VoiceCoordinator(venue, epoch: epoch, loop: loop)
        if let known, known.epoch > epoch {
            coordinator.close()
        } else {
            coordinators.updateValue(coordinator, forKey: venue.voiceHost.id)?.close()
        }
        return coordinator
    }

    func closeCoordinator(of venue: any VoiceHostContext) {
        if coordinators[venue.voiceHost.id]?.venue === venue {
            coordinators.removeValue(forKey: venue.voiceHost.id)?.close()
        }
    }

    func linkWasLost(to node: NodeID) { for coordinator in coordinators.values { coordinator.linkWasLost(to: node) } }

    /// Once a second.
    func tick() {
        ticks += 1
        wakeHosts()
        guard ticks % Self.ticksBetweenRounds == 0 else { return }
        coordinators = coordinators.filter { !$0.value.isEmpty }
        for coordinator in coordinators.values { coordinator.makeRound() }
    }

    /// Wakes the hosts that have voice states in this node's new slots. Nobody else may call them, while their participants wait.
    func ownersChanged(_ slots: Set<Slot>) {
        guard loop.services.settings.media != nil else { return }
        gained.formUnion(slots.filter(loop.services.system.owns))
        wakeHosts()
    }

    private func wakeHosts() {
        guard !gained.isEmpty, !isWaking else { return }
        isWaking = true
        loop.executor.eventLoop.scheduleTask(in: Self.gathering) { [loop] in
            let slots = exchange(&loop.voice.gained, with: [])
            Task {
                let hosts = try? await VoiceStates(loop.services.database).hosts().map {
                    VoiceHost(id: $0.id, isGuild: $0.isGuild)
                }
                loop.services.run(on: loop.index) { $0.voice.wake(hosts, in: slots) }
            }
        }
    }

    /// After a failure the next tick tries again.
    private func wake(_ hosts: [VoiceHost]?, in slots: Set<Slot>) {
        isWaking = false
        guard let hosts else { return gained.formUnion(slots) }
        for host in hosts where slots.contains(host.slot) {
            loop.ask(host, .wake) { [loop] error in if error.status == 503 { loop.voice.gained.insert(host.slot) } }
        }
        wakeHosts()
    }
}
