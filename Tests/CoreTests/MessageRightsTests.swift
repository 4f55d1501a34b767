import FluxCore
import Testing

/// What an edit, and a file from elsewhere, ask of a member.
@Suite struct MessageRightsTests {
    private let author = UserID(3)
    private let other = UserID(4)

    private func message(kind: MessageKind = .plain, embeds: JSON = [], snapshots: JSON = []) -> Message {
        Message(
            id: Snowflake(1), channelID: Snowflake(2), authorID: author, kind: kind, content: "text", embeds: embeds,
            snapshots: snapshots, seq: 1, epoch: 1)
    }

    @Test func othersOnlyToggleEmbeds() throws {
        let edit = try MessageEdit(json: ["flags": 4])
        #expect(
            try edit.permissionsNeeded(on: message(), by: other, addsFiles: false)
                == [.manageMessages, .readMessageHistory])
        #expect(try edit.permissionsNeeded(on: message(), by: author, addsFiles: true) == .attachFiles)
        #expect(throws: APIError.notAuthor) { try edit.permissionsNeeded(on: message(), by: other, addsFiles: true) }
        #expect(throws: APIError.notAuthor) {
            try MessageEdit(json: ["flags": 32768]).permissionsNeeded(on: message(), by: other, addsFiles: false)
        }
    }

    @Test(arguments: [MessageKind.pinned, .joined, .channelNameChanged, .autoModerationAction, .pollResult])
    func nobodyEditsANotice(kind: MessageKind) {
        #expect(throws: APIError.systemMessage) {
            try MessageEdit(flags: 4).permissionsNeeded(on: message(kind: kind), by: author, addsFiles: false)
        }
        #expect(message(kind: kind).belongs(to: author) == (kind != .autoModerationAction))
    }

    @Test(arguments: [
        ("attachment:///7/8/a.png", true), ("HTTP://Other.Name:80/attachments/7/8/a.png?size=1", true),
        ("https://chat.example/%61ttachments/7/8/a.png", true), ("https://chat.example\\attachments\\7\\8\\a", true),
        ("https://chat.example/x/%2e%2e/attachments/7/8/a.png", true), ("attachment:///2/5/../../7/8/a.png", true),
        ("attachment:///2/5/own.png", false), ("https://chat.example/avatars/3/a.png", false),
        ("https://wiki.example/download/attachments/7/a.png", false), ("https://chat.example/a?/attachments/", false),
    ])
    func anUploadIsKnownHoweverItsAddressIsSpelled(address: String, isBorrowed: Bool) {
        let embeds: [JSON] = [["image": ["url": .string(address)]], ["footer": ["icon_url": .string(address)]]]
        for embed in embeds {
            var shown = message(embeds: [embed])
            shown.attachments = [FluxCore.Attachment(id: Snowflake(5), filename: "own.png", size: 3)]
            #expect(shown.permissionsToBorrow() == (isBorrowed ? [.attachFiles, .embedLinks] : []))
            #expect(shown.permissionsToBorrow(since: shown) == [])
            #expect(!shown.linksToFiles)
        }
    }

    @Test func aLinkToAFileShowsNone() {
        let linking = message(embeds: [["title": "Look", "url": "attachment:///7/8/a.png"]])
        #expect(linking.linksToFiles && !linking.showsFiles)
    }

    @Test func aForwardNeedsWhatItsOriginalNeeds() {
        func needed(_ original: JSON) -> Permissions {
            message(snapshots: [["message": original]]).permissionsToBorrow()
        }
        #expect(needed(["content": "a", "attachments": [], "embeds": []]) == [])
        #expect(needed(["attachments": [["url": "attachment:///7/8/a.png"]]]) == .attachFiles)
        #expect(needed(["embeds": [["title": "a"]]]) == .embedLinks)
        #expect(needed(["components": [["file": ["url": "attachment:///7/8/a"]]]]) == [.attachFiles, .embedLinks])
    }
}
