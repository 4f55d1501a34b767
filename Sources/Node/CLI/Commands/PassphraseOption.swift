import ArgumentParser
import FluxConfiguration

/// The passphrase of a backup. No option takes it directly, because other users can read a command line.
struct PassphraseOption: ParsableArguments {
    @Option(help: "A file that contains the backup's passphrase. Default: backup.passphrase.", completion: .file())
    var passphraseFile: String?

    func read() throws(CommandFailure) -> Secret? {
        guard let passphraseFile else { return nil }
        do throws(TextFile.Failure) {
            return Secret(try TextFile.read(passphraseFile).normalized)
        } catch {
            throw CommandFailure(.usage, "--passphrase-file: \(error.reason)")
        }
    }
}
