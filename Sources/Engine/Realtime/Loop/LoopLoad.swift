import FluxCluster
import FluxCore
import FluxStore
import Metrics
import NIOCore

/// The shell of `SendThrottle`: measures its loop's lag while there are sends. Confined to its loop.
final class LoopLoad {
    private unowned let loop: RealtimeLoop
    private var throttle: SendThrottle
    private var isMeasuring = false
    private var laneIsLateUntil: UInt64 = 0
    private let shedSends = Counter(label: "flux_shed_total", dimensions: [("kind", "send")])

    init(loop: RealtimeLoop) { (self.loop, throttle) = (loop, SendThrottle(rule: loop.limits.overload)) }

    var sendsNeedRoom: Bool { throttle.needsRoom(at: loop.now) || loop.now < laneIsLateUntil }

    /// Refuses a busy guild's send if this loop or the slot's lane cannot keep up.
    /// - Parameter guild: or a DM.
    func admitSend(in guild: GuildID, slot: Slot) throws(APIError) {
        let now = loop.now
        if throttle.allows(guild, at: now) {
            guard !throttle.isQuiet(guild, at: now), loop.services.lanes.isOverloaded(slot) else { return }
            laneIsLateUntil = now + loop.limits.overload.interval
        }
        shedSends.increment()
        throw .overloaded
    }

    func sent(in guild: GuildID) {
        throttle.count(guild)
        if !isMeasuring { measure() }
    }

    private func measure() {
        isMeasuring = true
        let (services, index, due) = (loop.services, loop.index, loop.now + SendThrottle.period)
        loop.executor.eventLoop.scheduleTask(in: .milliseconds(Int64(SendThrottle.period))) {
            // A timer overtakes the loop's queue, and a send does not.
            services.mesh.post(to: index) { RealtimeLoop.current?.load.measured(due: due) }
        }
    }

    private func measured(due: UInt64) {
        let now = loop.now
        isMeasuring = !throttle.isIdle
        throttle.observe(lag: isMeasuring ? now - min(due, now) : 0, at: now)
        if sendsNeedRoom { loop.services.askForRoom() }
        if isMeasuring { measure() }
    }
}
