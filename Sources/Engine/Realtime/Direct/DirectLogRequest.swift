import FluxCluster
import FluxCore

/// A recipient's actor asks a conversation what comes after the last entry of its log that was shown.
package struct DirectLogRequest: WireRecord, Equatable {
    package var recipientID: UserID
    /// The last entry that was shown; of sequence 0 if none ever was.
    package var head: ChannelHead

    package init(recipientID: UserID, head: ChannelHead) {
        self.recipientID = recipientID
        self.head = head
    }
}
