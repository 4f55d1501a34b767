import ArgumentParser
import FluxConfiguration

/// The passphrase of a backup. No option takes it directly, because other users can read a command line.
struct PassphraseOption: ParsableArguments {
    @Option(help: "A file that contains the backup's passphrase. Default: backup.passphrase.", completion: .file())
    var passphraseFile: String?

    func read() throws(CommandFailure) -> Secret? {
        guard let passphraseFile else { return nil }
        return Secret(try TextFile.read(passphraseFile, option: "--passphrase-file").normalized)
    }
}
