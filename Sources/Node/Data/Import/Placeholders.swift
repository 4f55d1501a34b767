import FluxCore
import FluxStore

/// Makes the accounts that stand for the people of an import.
struct Placeholders {
    /// People of one transaction.
    private static let batchSize = 100

    let survey: ExportedGuild
    let media: ImportedMedia
    let database: Database

    /// Writes those whom the survey has met since the last call, and returns the ones who can be claimed or are bots.
    @discardableResult
    func write() async throws -> [ImportedAuthor] {
        let ids = survey.takeNewPeople()
        var authors: [ImportedAuthor] = []
        for start in stride(from: 0, to: ids.count, by: Self.batchSize) {
            media.report.progress("writing: \(start) of \(ids.count) people")
            let people = ids[start...].prefix(Self.batchSize).compactMap { survey.people[$0] }
            let batch = people.map(\.author.user.id)
            try await database.run(ImportRun.usePlaceholders(batch, in: survey.layout.guild.id))
            let known = try await Users(database).batch(batch).filter { !$0.value.isForgottenImport }
            try await media.source.prepare(
                people.filter { known[$0.author.user.id]?.avatar == nil }.compactMap(\.avatar?.address))
            var (users, avatars) = ([User](), [UserID: String]())
            for person in people {
                let (author, picture) = (person.author, person.avatar)
                let user = known[author.user.id]
                if let user, !user.isBot, !user.isPlaceholder {
                    media.report.problem(
                        author.name, "is the account \(user.username) here, and needs no claim",
                        kind: "is an account here, and needs no claim")
                    survey.ownAccounts.insert(user.id)
                    continue
                }
                if author.user.id != ExportFormat.deletedUser { authors.append(author) }
                guard user?.avatar == nil, user?.isPlaceholder != false else { continue }
                avatars[author.user.id] = try await media.image(picture, of: author.name, mayWait: true)
                if user == nil || avatars[author.user.id] != nil { users.append(author.user) }
            }
            try await media.flush()
            let statements = ImportRun.putPlaceholders(users, avatars: avatars)
            if !statements.isEmpty { try await database.transaction(statements, timeout: .seconds(60)) }
        }
        return authors
    }
}
