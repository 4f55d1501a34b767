import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxRuntime
import Foundation
import NIOHTTP1

/// A subcommand of `flux admin`, named like its type.
protocol AdminJob: AsyncParsableCommand {
    /// Its line in the help.
    static var abstract: String { get }
    /// Its other names.
    static var aliases: [String] { get }
    /// Whole command lines for its help.
    static var examples: [String] { get }
    var options: AdminOptions { get }
}

/// Where to look for what the API does not know, by the message of its error.
private let listingCommands = [
    "Unknown User": "user find", "Unknown Guild": "guild find", "Unknown Member": "guild members GUILD",
    "Unknown File": "file find", "Unknown Report": "report ls", "Unknown Registration": "registration ls",
]

extension AdminJob {
    static var aliases: [String] { [] }
    static var examples: [String] { [] }
    static var configuration: CommandConfiguration {
        CommandConfiguration(abstract: abstract, aliases: aliases).withExamples(examples)
    }

    /// Calls the administrators' API. The path is given by its segments, which may hold any text.
    func call(
        _ method: HTTPMethod, _ path: String..., query: [String: String?] = [:], body: JSON = [:]
    ) async throws -> JSON {
        guard !path.contains("") else { throw CommandFailure(.usage, "a name or id is empty") }
        let pairs = query.compactMap { name, value in value.map { "\(name)=\(PercentEncoding.encode($0))" } }
        let target = ([AdminServer.root] + path.map(PercentEncoding.encode)).joined(separator: "/")
        let client = try options.client()
        do {
            return try await client.call(
                method, pairs.isEmpty ? target : "\(target)?\(pairs.joined(separator: "&"))", body: body)
        } catch let failure as CommandFailure where [.noNode, .unavailable].contains(failure.status) {
            guard await client.isDiskFull() else { throw failure }
            throw CommandFailure(
                .unavailable, "Postgres's disk is full; stop what fills it, free 64 MiB or enlarge it, and try again")
        } catch let failure as CommandFailure {
            guard let command = listingCommands[failure.message] else { throw failure }
            throw CommandFailure(failure.status, "\(failure.message); `flux admin \(command)` lists those that exist")
        }
    }

    /// Prints all fields of the answer.
    func show(_ answer: JSON) { options.show(answer, AdminText.record) }

    /// Prints one list of the answer as a table with these columns.
    func show(_ answer: JSON, list: String, _ columns: String...) {
        options.show(answer) { AdminText.table($0[list]?.arrayValue ?? [], columns) }
    }

    /// Prints the answer, or in its place a sentence.
    func show(_ answer: JSON, saying sentence: String) { options.show(answer) { _ in [sentence] } }
}

/// A job on one account.
protocol AccountJob: AdminJob {
    var target: AccountTarget { get }
}

/// The arguments that all jobs on an account share.
struct AccountTarget: ParsableArguments {
    @OptionGroup var options: AdminOptions
    @Argument(help: "A username or an id.") var user: String
}

extension AccountJob {
    var options: AdminOptions { target.options }
    var user: String { target.user }

    /// Finds the account before a question. The job goes on with the id, because a name may change hands meanwhile.
    func find() async throws -> (id: String, name: String, account: JSON) {
        let account = try await call(.GET, "users", user)
        return (AdminText.field("id", of: account), AdminText.field("username", of: account), account)
    }

    func change(_ fields: JSON, saying outcome: String) async throws {
        show(try await call(.PATCH, "users", user, body: fields), saying: "\(user) \(outcome).")
    }
}

/// The part of a list that a command shows.
struct Paging: ParsableArguments {
    @Option(help: "Maximum number of rows, up to 200.")
    var limit = 50

    @Option(help: ArgumentHelp("List entries before this id, the last of the previous page.", valueName: "id"))
    var before: String?

    func query(_ more: [String: String?] = [:]) -> [String: String?] {
        more.merging(["limit": String(limit), "before": before]) { $1 }
    }
}

/// A time on the command line, such as `90d` or `1h30m`, in whole seconds.
struct TimeArgument: ExpressibleByArgument {
    let seconds: Int

    init?(argument: String) {
        guard let time = TimeText.parse(argument), time.components.attoseconds == 0 else { return nil }
        seconds = Int(time.components.seconds)
    }
}

extension JSON {
    /// A time in seconds; null for none.
    init(seconds time: TimeArgument?) { self = time.map { JSON($0.seconds) } ?? .null }
}
