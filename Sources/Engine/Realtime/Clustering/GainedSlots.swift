import FluxCluster
import FluxCore
import FluxStore
import NIOCore

/// Loads the actors of a loop's new slots that have work to do although nobody may call them. Confined to that loop.
///
/// These are the hosts of voice states, whose participants wait, the guilds with guests, and the DMs in which an earlier owner may have
/// left a failed change without its retraction (I5). A guild finds such channels of its own when it is loaded.
final class GainedSlots {
    /// Slots come by the dozen, and one query serves all that came within this time.
    private static let gathering = TimeAmount.milliseconds(50)

    private unowned let loop: RealtimeLoop
    private var waiting: Set<Slot> = []
    private var isAsking = false

    init(loop: RealtimeLoop) { self.loop = loop }

    func ownersChanged(_ slots: Set<Slot>) {
        waiting.formUnion(slots.filter(loop.services.system.owns))
        // A job that the leases' commit woke may have run before the slots were in use.
        loop.services.database.changes.signal()
        ask()
    }

    /// Once a second, so that what has failed is tried again.
    func tick() { ask() }

    private func ask() {
        guard !waiting.isEmpty, !isAsking else { return }
        isAsking = true
        loop.executor.eventLoop.scheduleTask(in: Self.gathering) { [loop] in
            let slots = exchange(&loop.gainedSlots.waiting, with: []).filter(loop.services.system.owns)
            let (services, index) = (loop.services, loop.index)
            Task {
                let hosts = services.settings.media == nil ? [] : try? await VoiceStates(services.database).hosts()
                let own = hosts?.map { VoiceHost(id: $0.id, isGuild: $0.isGuild) }.filter { slots.contains($0.slot) }
                services.run(on: index) { $0.gainedSlots.wake(own, in: slots) }
                guard own != nil else { return }
                let failed = await Self.wakeOthers(in: slots, services)
                services.run(on: index) { $0.gainedSlots.waiting.formUnion(failed) }
            }
        }
    }

    /// - Parameter hosts: nil if Postgres could not be asked.
    private func wake(_ hosts: [VoiceHost]?, in slots: Set<Slot>) {
        isAsking = false
        guard let hosts else { return waiting.formUnion(slots) }
        for host in hosts {
            loop.ask(host, .wake) { [loop] error in
                if error.status == 503 { loop.gainedSlots.waiting.insert(host.slot) }
            }
        }
        ask()
    }

    /// Loads them one at a time, and returns the slots in which that has failed.
    private static func wakeOthers(in slots: Set<Slot>, _ services: RealtimeServices) async -> Set<Slot> {
        guard let directs = try? await services.channelReads.directsWithVoids(),
            let guilds = try? await Guests(services.database).guilds()
        else { return slots }
        var failed: Set<Slot> = []
        for (index, id) in (directs + guilds).enumerated() where slots.contains(Slot(of: id)) {
            do {
                if index < directs.count {
                    try await services.channel(id).wake()
                } else {
                    try await services.guild(id).wake()
                }
            } catch {
                if (error as? APIError)?.status != 404 { failed.insert(Slot(of: id)) }
            }
        }
        return failed
    }
}
