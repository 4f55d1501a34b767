import FluxCore
import Foundation
import Testing

@testable import FluxStore

/// The list of files that have to go: it follows messages and pictures by itself, and gives out exactly what nothing shows.
struct StoredFilesTests {
    private static let node: UInt16 = 3
    private let here = Fixture.id(500)
    private let elsewhere = Fixture.id(501)

    private func file(_ number: UInt64) -> FluxCore.Attachment {
        FluxCore.Attachment(id: AttachmentID(1 << 62 | number), filename: "Größe \(number).txt", size: 3)
    }

    private func message(_ number: UInt64, in channel: ChannelID, _ files: [FluxCore.Attachment]) -> Message {
        var message = Fixture.message(number, channelID: channel, seq: Int64(number))
        message.attachments = files
        return message
    }

    private func doomed(_ files: StoredFiles) async throws -> Set<String> {
        Set(try await files.takeDoomed(for: Self.node).map(\.name))
    }

    /// Moves every due time back, as if so much time had passed.
    private func pass(_ interval: String, in database: Database) async throws {
        try await database.run(
            Statement(
                PreparedQuery("test.pass.\(interval)", "UPDATE files SET due = due - interval '\(interval)'")))
    }

    @Test func aFileGoesWithItsMessage() async throws {
        try await withDatabase { database in
            let files = StoredFiles(database)
            let attachments = (1...4).map { file($0) }
            for attachment in attachments { #expect(try await files.beginUpload("\(attachment.id)", at: "k")) }
            // The fourth one's message was refused.
            var kept = message(10, in: here, Array(attachments[0..<2]))
            try await database.insert([kept, message(11, in: here, [attachments[2]])])
            #expect(try await doomed(files) == [])
            try await pass("23 hours", in: database)
            #expect(try await doomed(files) == [])
            try await pass("2 hours", in: database)
            #expect(try await doomed(files) == ["\(attachments[3].id)"])

            // An edit keeps one file and takes the other away.
            kept.attachments.removeFirst()
            try await database.run(LaneStatements.updateMessages([MessageRow(kept)]))
            #expect(try await doomed(files) == ["\(attachments[0].id)"])
            try await database.run(
                LaneStatements.deleteMessages([
                    MessageDeletion(channelID: here, messageID: kept.id, seq: 20),
                    MessageDeletion(channelID: here, messageID: Fixture.id(11), seq: 20),
                ]))
            let taken = try await files.takeDoomed(for: Self.node)
            #expect(Set(taken.map(\.name)) == ["\(attachments[1].id)", "\(attachments[2].id)"])
            #expect(taken.allSatisfy { $0.key.hasPrefix("attachments/\(here)/\($0.name)/") })

            // Who took them has died: they are given out again. What is reported is over.
            try await pass("1 minute", in: database)
            #expect(try await doomed(files).count == 4)
            try await files.removed(taken.map(\.name), by: Self.node, isShared: true)
            try await pass("2 hours", in: database)
            try await files.forgetRemoved()
            #expect(try await doomed(files) == ["\(attachments[0].id)", "\(attachments[3].id)"])
        }
    }

    @Test func theFilesOfDeletedChannelsAndGuildsAreDoomed() async throws {
        try await withDatabase { database in
            let files = StoredFiles(database)
            var guild = Fixture.guild(600, owner: Fixture.id(1))
            (guild.icon, guild.banner, guild.splash) = (String(repeating: "a", count: 32), nil, nil)
            try await database.apply(
                .insertGuild(guild), .insertChannel(Fixture.channel(500, guildID: guild.id)),
                .insertChannel(Fixture.channel(501, guildID: guild.id)))
            try await database.insert([
                message(10, in: here, [file(1)]), message(11, in: elsewhere, [file(2)]),
            ])
            let maintenance = Maintenance(database)
            try await database.run(.deleteChannel(here, guildID: guild.id))
            while try await maintenance.purgeDeleted() > 0 {}
            #expect(try await doomed(files) == ["\(file(1).id)"])
            try await database.run(.deleteGuild(guild.id))
            while try await maintenance.purgeDeleted() > 0 {}
            #expect(try await doomed(files) == ["\(file(2).id)", String(repeating: "a", count: 32)])
        }
    }

    @Test func aPictureGoesWhenNothingShowsIt() async throws {
        try await withDatabase { database in
            let files = StoredFiles(database)
            let (first, second) = ("a_" + String(repeating: "1", count: 32), String(repeating: "2", count: 32))
            var (ada, bob) = (User(id: Fixture.id(1), username: "ada"), User(id: Fixture.id(2), username: "bob"))
            try await database.apply(.insertUser(ada), .insertUser(bob))
            func show(_ picture: String?, of user: inout User) async throws {
                if let picture { #expect(try await files.beginUpload(picture, at: "images/11/\(picture.suffix(32))")) }
                user.avatar = picture
                try await database.run(.updateUser(user))
            }
            try await show(first, of: &ada)
            try await show(first, of: &bob)
            try await show(second, of: &ada)
            #expect(try await doomed(files) == [], "Bob has the same one")
            // Somebody else is about to take the same picture when the last one who has it lets go.
            #expect(try await files.beginUpload(first, at: "images/11/\(first.suffix(32))"))
            try await show(nil, of: &bob)
            #expect(try await doomed(files) == [])
            ada.avatar = first
            try await database.run(.updateUser(ada))
            #expect(try await doomed(files) == [second])
            // It is being removed: whoever wants it waits, and then has it.
            #expect(try await !files.beginUpload(second, at: "images/22/\(second)"))
            try await files.removed([second], by: Self.node, isShared: true)
            try await show(second, of: &bob)
            try await pass("2 days", in: database)
            #expect(try await doomed(files) == [])
        }
    }

    /// Nodes with directories of their own: each looks in its own, one that is away when it is back.
    @Test func everyNodeLooksWhereStoragesAreNotShared() async throws {
        try await withDatabase { database in
            let files = StoredFiles(database)
            let leases = LeaseStore(database)
            for number in [3, 4] as [UInt16] {
                _ = try await leases.register(node: number, name: "node\(number)", lanes: 1, at: .now())
            }
            try await database.insert([message(10, in: here, [file(1)])])
            try await database.run(
                LaneStatements.deleteMessages([MessageDeletion(channelID: here, messageID: Fixture.id(10), seq: 20)]))
            for number in [3, 4] as [UInt16] {
                let taken = try await files.takeDoomed(for: number)
                #expect(taken.count == 1)
                try await files.removed(taken.map(\.name), by: number, isShared: false)
                #expect(try await files.takeDoomed(for: number).isEmpty)
            }
            try await pass("2 hours", in: database)
            try await files.forgetRemoved()
            let left = PreparedQuery("test.left", "SELECT count(*) FROM files")
            #expect(try await database.run(Statement(left)).first?.int(0) == 0)
        }
    }

    @Test func anUploadThatBeginsTwiceLeavesNoFileBehind() async throws {
        try await withDatabase { database in
            let (files, picture) = (StoredFiles(database), String(repeating: "a", count: 32))
            for _ in 1...2 {
                #expect(try await files.beginUpload("\(file(1).id)", at: "k"))
                #expect(try await files.beginUpload(picture, at: "images/aa/\(picture)"))
            }
            try await database.insert([message(10, in: here, [file(1)])])
            try await database.run(
                LaneStatements.deleteMessages([MessageDeletion(channelID: here, messageID: Fixture.id(10), seq: 20)]))
            try await files.abandonUpload(picture) {}
            try await pass("2 days", in: database)
            #expect(try await doomed(files).count == 2)
        }
    }

    @Test func aMessageCannotShowWhatIsGone() async throws {
        try await withDatabase { database in
            let files = StoredFiles(database)
            #expect(try await files.beginUpload("\(file(1).id)", at: "k"))
            try await pass("2 days", in: database)
            #expect(try await doomed(files).count == 1)
            let late = await storeError { try await database.insert([message(10, in: here, [file(1)])]) }
            #expect(late == .constraint(name: "files_gone", sqlState: "23000"))
        }
    }
}
