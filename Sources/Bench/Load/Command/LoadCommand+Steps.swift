import ArgumentParser

/// A command that puts load on running nodes.
protocol LoadSubcommand: AsyncParsableCommand {
    func runLoad() async throws
}

extension LoadSubcommand {
    /// Turns a failure into its status.
    func run() async throws {
        do { try await runLoad() } catch let failure as RunFailure {
            Notices.say(failure.description)
            throw ExitCode(BenchStatus.failed)
        }
    }
}

extension LoadCommand {
    /// One step for each rate.
    static func run(
        _ name: String, _ options: LoadOptions, _ plan: LoadPlan, _ settings: LoadSettings, steps: RateList
    ) async throws {
        let seconds = Double(steps.rates.count) * (options.warmUp + options.duration + 2 * options.drain)
        try await run(name, options, plan, settings, seconds: seconds) { run, report in
            for rate in steps.rates {
                Notices.say("\(Format.decimal(rate, 0)) messages a second for \(Format.decimal(options.duration, 0)) s")
                report.steps.append(
                    try await run.step(
                        rate: rate, warmUp: options.warmUp, seconds: options.duration, senders: plan.senders,
                        drain: options.drain, servers: report.servers))
            }
        }
    }
}
