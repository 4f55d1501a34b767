import NIOConcurrencyHelpers
import NIOCore

/// All open channels of a port or of a node's links, so that the node can end with them and not before them.
package final class OpenChannels: Sendable {
    private struct State {
        var channels: [ObjectIdentifier: any Channel] = [:]
        var isStopped = false
    }

    private let state = NIOLockedValueBox(State())

    package init() {}

    /// How many there are.
    package var count: Int { state.withLockedValue { $0.channels.count } }

    /// Takes a channel in until it closes; false once everything has been closed.
    package func admit(_ channel: any Channel) -> Bool {
        let isAdmitted = state.withLockedValue { state in
            guard !state.isStopped else { return false }
            state.channels[ObjectIdentifier(channel)] = channel
            return true
        }
        guard isAdmitted else { return false }
        channel.closeFuture.whenComplete { _ in
            self.state.withLockedValue { $0.channels[ObjectIdentifier(channel)] = nil }
        }
        return true
    }

    /// Takes no more.
    package func stop() -> [any Channel] {
        state.withLockedValue { state in
            state.isStopped = true
            return Array(state.channels.values)
        }
    }

    /// Takes no more, and returns when all have closed. Who has not after `timeout` is cut off.
    package func end(within timeout: TimeAmount) async {
        let channels = stop()
        let cut = channels.first?.eventLoop.scheduleTask(in: timeout) {
            for channel in channels { channel.close(promise: nil) }
        }
        for channel in channels { try? await channel.closeFuture.get() }
        cut?.cancel()
    }
}
