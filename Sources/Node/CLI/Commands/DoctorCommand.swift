import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxRuntime

/// `flux doctor`.
struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract: "Check this machine's node for common problems, and suggest fixes.",
        discussion: """
            Checks clock, disk, file descriptors, Postgres, bucket, certificate, proxy, mail, OpenID and the ports of other nodes. Exits \
            with status 1 if it finds a problem; warnings do not count.
            """
    ).withExamples(["flux doctor", "flux doctor --json"])

    @Flag(help: "Print one JSON object.")
    var json = false

    @OptionGroup var options: ConfigurationOptions

    func run() async throws {
        let findings = try await Doctor(installation: options.installation()).examine()
        let report: JSON = ["findings": .array(findings.map(\.json))]
        print(json ? String(decoding: report.encoded(), as: UTF8.self) : Finding.table(findings))
        if findings.contains(where: { $0.level == .problem }) { throw LoggedFailure(status: .failure) }
    }
}
