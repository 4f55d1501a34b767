import CCurl
import Foundation
import NIOConcurrencyHelpers
import NIOCore

/// Runs all HTTP transfers of the process in one multi handle, on a thread that the first of them starts.
///
/// The thread sleeps without a timeout while there is no transfer and no idle connection.
///
/// Safe: only that thread touches this object and libcurl's handles, and it never ends. A transfer leaves the multi handle before it is freed.
final class CurlLoop {
    enum Command: Sendable {
        case start(HTTPTransfer.Request)
        case resume
        case stop(CURLcode)
    }

    private struct Inbox {
        var commands: [(Command, HTTPTransfer)] = []
        /// Nil until the thread runs.
        var wakeup: Int32?
    }

    /// Of each client, busy ones included. Beyond it, the oldest idle connection is closed.
    private static let connectionLimit = 256
    private static let inbox = NIOLockedValueBox(Inbox())

    private let multi: UnsafeMutableRawPointer
    private let epoll: Int32
    private let wakeup: Int32
    private var timer: NIODeadline?
    private var running: [UnsafeMutableRawPointer: RunningTransfer] = [:]
    private var handles: [ObjectIdentifier: UnsafeMutableRawPointer] = [:]
    private var caches: [ObjectIdentifier: ConnectionCache] = [:]

    /// From any thread. The commands of a transfer run in their order, and do nothing once it has ended.
    static func post(_ command: Command, for transfer: HTTPTransfer) {
        let isPosted = inbox.withLockedValue { inbox in
            guard let wakeup = inbox.wakeup ?? startThread() else { return false }
            inbox.wakeup = wakeup
            if inbox.commands.isEmpty { eventfd_write(wakeup, 1) }
            inbox.commands.append((command, transfer))
            return true
        }
        if !isPosted { transfer.end(with: .noResources) }
    }

    /// Returns the descriptor that wakes it.
    private static func startThread() -> Int32? {
        guard let loop = CurlLoop() else { return nil }
        let wakeup = loop.wakeup
        // Safe: from here on, only the new thread has it.
        nonisolated(unsafe) let moved = loop
        let thread = Thread { moved.run() }
        thread.name = "flux-curl"
        thread.start()
        return wakeup
    }

    private init?() {
        (epoll, wakeup) = (epoll_create1(Int32(EPOLL_CLOEXEC)), eventfd(0, Int32(EFD_CLOEXEC | EFD_NONBLOCK)))
        var event = epoll_event(events: EPOLLIN.rawValue, data: epoll_data_t(fd: wakeup))
        guard epoll_ctl(epoll, EPOLL_CTL_ADD, wakeup, &event) == 0, CurlHandle.isReady, let multi = curl_multi_init()
        else {
            close(epoll)
            close(wakeup)
            return nil
        }
        self.multi = multi
        let onSocket: curl_socket_callback = { _, socket, wanted, context, _ in
            CurlLoop.from(context)?.watch(socket, for: wanted)
            return 0
        }
        let onTimer: curl_multi_timer_callback = { _, milliseconds, context in
            CurlLoop.from(context)?.timer = milliseconds < 0 ? nil : .now() + .milliseconds(Int64(milliseconds))
            return 0
        }
        flux_curl_configure_multi(
            multi, Self.connectionLimit, onSocket, onTimer, Unmanaged.passUnretained(self).toOpaque())
    }

    private static func from(_ context: UnsafeMutableRawPointer?) -> CurlLoop? {
        context.map { Unmanaged.fromOpaque($0).takeUnretainedValue() }
    }

    /// If the kernel refuses, the socket's transfer times out. An error for libcurl would end all transfers.
    private func watch(_ socket: Int32, for wanted: Int32) {
        let input = wanted & CURL_POLL_IN == 0 ? 0 : EPOLLIN.rawValue
        let output = wanted & CURL_POLL_OUT == 0 ? 0 : EPOLLOUT.rawValue
        var event = epoll_event(events: input | output, data: epoll_data_t(fd: socket))
        if event.events == 0 {
            epoll_ctl(epoll, EPOLL_CTL_DEL, socket, nil)
        } else if epoll_ctl(epoll, EPOLL_CTL_MOD, socket, &event) != 0 {
            epoll_ctl(epoll, EPOLL_CTL_ADD, socket, &event)
        }
    }

    private func run() {
        var events = [epoll_event](repeating: epoll_event(), count: 64)
        var active: Int32 = 0
        while true {
            let due = (caches.values.map(\.expiry) + [timer]).compactMap(\.self).min()
            let timeout = due.map { Int32(clamping: max(0, ($0 - .now()).nanoseconds + 999_999) / 1_000_000) } ?? -1
            let count = epoll_wait(epoll, &events, Int32(events.count), timeout)
            for event in events.prefix(max(0, Int(count))) {
                if event.data.fd == wakeup {
                    runCommands()
                } else {
                    curl_multi_socket_action(multi, event.data.fd, 0, &active)
                }
            }
            if let due = timer, due <= .now() {
                timer = nil
                curl_multi_socket_action(multi, CURL_SOCKET_TIMEOUT, 0, &active)
            }
            while let message = curl_multi_info_read(multi, &active)?.pointee {
                if message.msg == CURLMSG_DONE { end(message.easy_handle, with: message.data.result) }
            }
            caches = caches.filter { $0.value.expiry ?? .distantFuture > .now() }
        }
    }

    private func runCommands() {
        var count: eventfd_t = 0
        eventfd_read(wakeup, &count)
        for (command, transfer) in Self.inbox.withLockedValue({ exchange(&$0.commands, with: []) }) {
            switch (command, handles[ObjectIdentifier(transfer)]) {
            case (.start(let request), _): start(transfer, request)
            case (.stop(let code), let handle?): end(handle, with: code)
            case (.resume, let handle?):
                let code = curl_easy_pause(handle, CURLPAUSE_CONT)
                // Without a connection the transfer is through, and its result waits in the multi handle.
                if code != CURLE_OK, code != CURLE_BAD_FUNCTION_ARGUMENT { end(handle, with: code) }
            case (_, nil): break
            }
        }
    }

    private func start(_ transfer: HTTPTransfer, _ request: HTTPTransfer.Request) {
        let client = ObjectIdentifier(transfer.client)
        guard let cache = caches[client] ?? ConnectionCache(of: transfer.client),
            let started = RunningTransfer(transfer, request, cache: cache)
        else { return transfer.end(with: .noResources) }
        caches[client] = cache
        let handle = started.handle
        running[handle.pointer] = started
        handles[ObjectIdentifier(transfer)] = handle.pointer
        if handle.setupResult != CURLE_OK {
            end(handle.pointer, with: handle.setupResult)
        } else if curl_multi_add_handle(multi, handle.pointer) != CURLM_OK {
            end(handle.pointer, with: CURLE_OUT_OF_MEMORY)
        }
    }

    private func end(_ handle: UnsafeMutableRawPointer, with code: CURLcode) {
        guard let ended = running.removeValue(forKey: handle) else { return }
        handles[ObjectIdentifier(ended.transfer)] = nil
        let failure = ended.conclude(with: code)
        curl_multi_remove_handle(multi, handle)
        ended.leaveCache()
        ended.transfer.end(with: failure)
    }
}
