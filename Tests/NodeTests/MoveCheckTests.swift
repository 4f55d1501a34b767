import FluxCore
import Testing

@testable import FluxData

/// The decisions about a move's files.
struct MoveCheckTests {
    private static let link = "https://cdn.example/attachments/2/9/late.png?ex=1"

    private static func message(_ content: String, _ files: KeyValuePairs<UInt64, String>) -> Message {
        var message = Message(
            id: MessageID(5), channelID: ChannelID(2), authorID: UserID(1), content: content, seq: 1, epoch: 1)
        message.attachments = files.map { Attachment(id: AttachmentID($0.key), filename: $0.value, size: 1) }
        return message
    }

    @Test func aRepairKeepsIntactFilesAndAnEditMadeHere() throws {
        let fresh = Self.message("theirs", [11: "a.png", 12: "late.png"])
        for (isChanged, text) in [(false, "theirs"), (true, "mine")] {
            let repair = FileRepair(stored: Self.message("mine\n\(Self.link)", [1: "a.png"]), isChanged: isChanged)
            let repaired = try #require(repair.applying(fresh, isWhole: true))
            #expect(repaired.attachments.map(\.id.rawValue) == [1, 12] && repaired.content == text)
        }
    }

    @Test func aRepairLosesNoFileThatDiscordNoLongerGives() {
        let repair = FileRepair(stored: Self.message(Self.link, [1: "a.png"]), isChanged: false)
        let fresh = Self.message("", [12: "late.png"])
        #expect(repair.applying(fresh, isWhole: false) == nil)
        #expect(repair.applying(fresh, isWhole: true)?.attachments.map(\.id.rawValue) == [12, 1])
    }

    @Test func aRepairBringsNoRemovedFileBack() {
        let repair = FileRepair(stored: Self.message("", [1: "a.png"]), lost: [AttachmentID(1)], isChanged: true)
        let repaired = repair.applying(Self.message("", [11: "a.png", 12: "removed.png"]), isWhole: true)
        #expect(repaired?.attachments.map(\.id.rawValue) == [11])
        let linking = FileRepair(stored: Self.message(Self.link, [:]), isChanged: true)
        #expect(!linking.mayRestoreRemoved(Self.message("", [11: "late.png"])))
        #expect(linking.mayRestoreRemoved(Self.message("", [11: "late.png", 12: "removed.png"])))
        #expect(linking.applying(Self.message("", [11: "late.png", 12: "late.png"]), isWhole: true) == nil)
    }

    @Test func theBudgetBoundsFilesAndBytesButAdmitsAnySingleMessage() {
        let (limit, one) = (FileBudget.limit, FileBudget.Load(files: 1, bytes: 1))
        #expect(one.hasRoom(for: one, within: limit))
        #expect(!FileBudget.Load(files: limit.files, bytes: 0).hasRoom(for: one, within: limit))
        #expect(!FileBudget.Load(files: 1, bytes: limit.bytes).hasRoom(for: one, within: limit))
        #expect(FileBudget.Load().hasRoom(for: limit.adding(limit), within: limit))
        #expect(limit.adding(limit).hasRoom(for: FileBudget.Load(), within: limit))
    }
}
