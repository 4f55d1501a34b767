import ArgumentParser
import FluxConfiguration

/// Finds the command that was probably meant. The argument parser does that only for options.
enum CommandSuggestion {
    /// No command's name is near a longer word.
    private static let wordLimit = 32

    /// Nil unless the arguments name an unknown command that is close to a known one.
    static func complaint(about arguments: [String], of root: any ParsableCommand.Type) -> String? {
        var (command, path) = (root, [root._commandName])
        for word in arguments {
            guard !word.hasPrefix("-"), word != "help", word.utf8.count <= wordLimit else { return nil }
            let choices = command.configuration.subcommands
            guard let next = choices.first(where: { names(of: $0).contains(word) }) else {
                let known = choices.flatMap { names(of: $0) }
                guard let meant = EditDistance.nearest(to: word.lowercased(), among: known) else { return nil }
                return "unknown command \(word); did you mean `\((path + [meant]).joined(separator: " "))`?"
            }
            command = next
            path.append(word)
        }
        return nil
    }

    private static func names(of command: any ParsableCommand.Type) -> [String] {
        [command._commandName] + command.configuration.aliases
    }
}
