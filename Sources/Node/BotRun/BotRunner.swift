import CChild
import FluxCore
import FluxOutgoing
import FluxSecurity
import Foundation
import NIOCore

/// `flux bot run`: runs a program whose connections to Discord's hosts lead to a Flux server.
///
/// A program finds the ``LocalProxy`` by `HTTPS_PROXY`, as Go and requests do, or through the library `preload.c`, as aiohttp and Node do.
package struct BotRunner: Sendable {
    /// Seconds after which a program that has not asked for Discord is suspect.
    private static let silenceLimit: Int64 = 60

    private let server: WebAddress
    private let command: [String]
    private let notices = Notices()

    /// - Parameter command: the program and its arguments; not empty.
    package init(server: WebAddress, command: [String]) {
        self.server = server
        self.command = command
    }

    /// Ends the process as the program ended, or with 125 to 127 as `env` does.
    package func runAndExit() async -> Never {
        flux_child_catch_signals()
        // A thread of its own, because it blocks, and because the program is killed when the thread that started it ends.
        flux_child_exit(
            await withCheckedContinuation { continuation in
                Thread.detachNewThread { continuation.resume(returning: run()) }
            })
    }

    /// - Returns: a status as of `waitpid`.
    private func run() -> Int32 {
        let environment = ProcessInfo.processInfo.environment
        do {
            let directory = try RunDirectory(in: environment["TMPDIR"].flatMap { $0.isEmpty ? nil : $0 } ?? "/tmp")
            defer { directory.remove() }
            return run(in: try prepare(directory, environment))
        } catch {
            notices.tell(.failure, "\(error)")
            return 125 << 8
        }
    }

    /// Writes the files and starts the proxy. - Returns: the program's environment.
    private func prepare(_ directory: RunDirectory, _ environment: [String: String]) throws -> [String: String] {
        let settings = try ProxySettings(environment)
        let library = try directory.preloadLibrary(environment: environment)
        let (authority, identity) = try DiscordHosts.makeCertificate(at: .now())
        let proxy = try LocalProxy(server: server, identity: identity, settings: settings, notices: notices)
        let port = try ChildProcess.hidingNewDescriptors { try proxy.listen() }

        var changed = settings.environment(environment, withProxy: "http://flux:\(proxy.secret)@127.0.0.1:\(port)")
        changed.merge(try directory.trust(authority, environment: environment)) { $1 }
        changed["LD_PRELOAD"] = [environment["LD_PRELOAD"], library].compactMap(\.self).joined(separator: ":")
        changed["FLUX_BOT_RUN_DOMAINS"] = DiscordHosts.domains.joined(separator: ",")
        changed["FLUX_BOT_RUN_HOSTS"] = try directory.hostsFile()
        changed["FLUX_BOT_RUN_PORT"] = String(port)
        changed["FLUX_BOT_RUN_SECRET"] = proxy.secret
        return changed
    }

    private func run(in environment: [String: String]) -> Int32 {
        if let warning = Coverage.warning(for: command[0], path: environment["PATH"] ?? "") {
            notices.tell(.program, warning)
        }
        let advice = "If the program talks to Discord all the same, it is not covered: point its library at the server."
        LocalProxy.loop.scheduleTask(in: .seconds(Self.silenceLimit)) { [notices] in
            notices.tell(.silence, "no request for Discord's hosts has come in \(Self.silenceLimit) seconds. \(advice)")
        }
        let status = ChildProcess.run(command, environment: environment)
        guard status >= 0 else {
            notices.tell(.failure, "\(command[0]): \(String(cString: strerror(-status)))")
            return (status == -ENOENT ? 127 : 126) << 8
        }
        // The proxy may not yet have read why the program's last connection ended.
        try? LocalProxy.loop.scheduleTask(in: .milliseconds(20)) {}.futureResult.wait()
        notices.tell(.silence, "no request for Discord's hosts has come. \(advice)")
        if flux_child_has_orphans() {
            notices.tell(
                .orphans,
                "the program has left processes running, which are no longer covered. Keep a bot in the foreground.")
        }
        return status
    }
}
