import ArgumentParser
import FluxConfiguration
import FluxCore

/// `flux admin file`.
struct AdminFileCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "file", abstract: "Show storage usage, set quotas, and quarantine or remove files.",
        subcommands: [Usage.self, Find.self, Quota.self, Quarantine.self, Release.self, Clean.self])

    /// The conditions on files. All that are given must hold.
    struct Choice: ParsableArguments {
        @Option(help: "Only the file with this id.") var id: String?
        @Option(help: "Only files from this username or id.") var user: String?
        @Option(help: "Only files in the guild with this id.") var guild: String?
        @Option(help: ArgumentHelp("Only files older than this, such as 365d.", valueName: "time")) var olderThan:
            TimeArgument?
        @Option(help: ArgumentHelp("Only files larger than this, such as 10MiB.", valueName: "size")) var largerThan:
            String?

        func query() throws -> [String: String?] {
            let (seconds, size) = (olderThan?.seconds, try largerThan.map(bytes))
            return [
                "file_id": id, "user": user, "guild_id": guild, "older_than_seconds": seconds?.description,
                "larger_than_bytes": size?.description,
            ]
        }
    }

    private static func bytes(_ text: String) throws -> Int {
        guard let bytes = ByteSize.parse(text) else {
            throw CommandFailure(.usage, "\(text): expected a size such as 10MiB")
        }
        return bytes
    }

    /// A file's address ends in its id and its name.
    private static func id(of file: String) -> String {
        file.split(separator: "/").dropLast().last.map(String.init) ?? file
    }

    struct Usage: AdminJob {
        static let abstract = "List the users who use the most storage."
        @OptionGroup var options: AdminOptions
        @Option(help: "Maximum number of rows, up to 200.") var limit = 50

        func run() async throws { show(try await call(.GET, "files", "usage", query: ["limit": String(limit)])) }
    }

    struct Find: AdminJob {
        static let abstract = "List files, the largest first."
        static let aliases = ["ls", "list"]
        @OptionGroup var options: AdminOptions
        @OptionGroup var choice: Choice
        @Option(help: "Maximum number of rows, up to 200.") var limit = 50

        func run() async throws {
            var query = try choice.query()
            query["limit"] = String(limit)
            show(
                try await call(.GET, "files", query: query), list: "files", "id", "bytes", "filename",
                "username", "guild_id", "created_at", "quarantined")
        }
    }

    struct Quota: AdminJob {
        static let abstract = "Set the default quota, or one user's."
        static let examples = ["flux admin file quota 5GiB", "flux admin file quota 20GiB --user ada"]
        @OptionGroup var options: AdminOptions
        @Argument(help: "A size such as 2GiB, or none. For a user, none means the default quota.") var size: String
        @Option(help: "A username or an id.") var user: String?

        func run() async throws {
            let body: JSON = ["quota_bytes": size == "none" ? .null : JSON(try bytes(size))]
            let answer =
                if let user { try await call(.PATCH, "users", user, body: body) } else {
                    try await call(.PUT, "files", "quota", body: body)
                }
            show(answer, saying: "\(user.map { "The quota of \($0)" } ?? "The default quota") is \(size).")
        }
    }

    struct Quarantine: AdminJob {
        static let abstract = "Stop serving a file without deleting it."
        @OptionGroup var options: AdminOptions
        @OptionGroup var paging: Paging
        @Argument(help: "The file's id or URL. If omitted, the quarantined files are listed.") var file: String?
        @Option(help: "A note for other administrators.") var reason = ""

        func run() async throws {
            guard let file else {
                let answer = try await call(.GET, "quarantine", query: paging.query())
                return show(answer, list: "files", "id", "filename", "username", "created_at", "reason")
            }
            let answer = try await call(.PUT, "quarantine", id(of: file), body: ["reason": .string(reason)])
            show(answer, saying: "Quarantined the file.")
        }
    }

    struct Release: AdminJob {
        static let abstract = "Serve a quarantined file again."
        @OptionGroup var options: AdminOptions
        @Argument(help: "The file's id or URL.") var file: String

        func run() async throws {
            show(try await call(.DELETE, "quarantine", id(of: file)), saying: "Released the file from quarantine.")
        }
    }

    struct Clean: AdminJob {
        static let abstract = "Remove the matching files from their messages and from storage."
        static let examples = ["flux admin file clean --older-than 365d --larger-than 10MiB"]
        @OptionGroup var options: AdminOptions
        @OptionGroup var consent: Consent
        @OptionGroup var choice: Choice

        func run() async throws {
            var query = try choice.query()
            guard query.values.contains(where: { $0 != nil }) else {
                throw CommandFailure(.usage, "specify at least one filter, such as --older-than 365d")
            }
            let found = try await call(.GET, "files", query: query)
            let count = found["count"]?.intValue ?? 0
            guard count > 0 else { return show(["removed": 0], saying: "No files match.") }
            try consent.ask(
                "This permanently removes \(count) files (\(AdminText.field("bytes", of: found))). Their messages keep their text."
            )
            var (removed, remaining) = (0, count)
            // Files come of age meanwhile, so one walk may leave some.
            while remaining > 0 {
                let before = removed
                var cursor: String?
                repeat {
                    query["cursor"] = cursor
                    let step = try await call(.DELETE, "files", query: query)
                    removed += step["removed"]?.intValue ?? 0
                    (cursor, remaining) = (step["cursor"]?.stringValue, step["remaining"]?.intValue ?? 0)
                    if cursor != nil { AdminOptions.advise(["\(removed) of \(count)"]) }
                } while cursor != nil
                guard removed > before || remaining == 0 else {
                    throw CommandFailure(.failure, "\(remaining) files could not be removed")
                }
            }
            show(["removed": JSON(removed)], saying: "Removed \(removed) files.")
        }
    }
}
