import Distributed
import NIOCore

extension ChannelActor {
    /// Takes in a new send. In a busy channel of a large guild it waits for the next batch, and is checked only then (I7).
    ///
    /// Its call counts as running meanwhile, so the actor stays loaded and a hand-over waits for it.
    func enqueue(_ send: PendingSend) {
        let rule = services.settings.sendBatching
        guard !sendQueue.isEmpty || (home?.watchers.onlineCount ?? 0) >= rule.minimumOnline else { return accept(send) }
        switch sendQueue.add(send, at: loop.now, rule) {
        case .accept: accept(send)
        case .joined: break
        case .full: for send in sendQueue.take() { accept(send) }
        case .wait(let milliseconds):
            loop.executor.eventLoop.scheduleTask(in: .milliseconds(Int64(milliseconds))) {
                self.assumeIsolated { channel in
                    for send in channel.sendQueue.takeDue(rule) { channel.accept(send) }
                }
            }
        }
    }
}
