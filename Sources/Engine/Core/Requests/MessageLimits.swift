/// Bounds of what a message may hold (protocol 5.5).
public enum MessageLimits {
    /// Unicode scalar values of `content`, unless the operator says otherwise.
    public static let content = 2000
    /// Characters of `nonce`.
    public static let nonce = 25
    public static let embeds = 10
    /// Unicode scalar values that all embeds of a message show together.
    public static let embedCharacters = 6000
    /// Unicode scalar values of an address in an embed or a component.
    public static let address = 2048
    /// Components, with those inside of others.
    public static let components = 40
    /// Rows of components where the message has no `componentsFlag`.
    public static let rows = 5
    /// Unicode scalar values of all texts among the components together.
    public static let componentText = 4000
    public static let stickers = 3
    public static let attachments = 10
    /// Unicode scalar values of a file's name.
    public static let filename = 260
    /// Unicode scalar values of a file's description.
    public static let attachmentDescription = 1024
    /// Bytes of `components` as they are stored: all that the other limits allow of any script in a few menus.
    public static let componentBytes = 256 * 1024
    /// The message has been published to its channel's followers (`CROSSPOSTED`).
    public static let crosspostedFlag = 1
    /// The message is a follower's copy of a published one (`IS_CROSSPOST`).
    public static let crosspostCopyFlag = 2
    /// The message that this one was a copy of is deleted (`SOURCE_MESSAGE_DELETED`).
    public static let sourceDeletedFlag = 8
    /// The message shows no embeds.
    public static let suppressEmbedsFlag = 4
    /// Only the person who began the interaction sees the message.
    public static let ephemeralFlag = 1 << 6
    /// The message stands in for a bot's deferred answer.
    public static let loadingFlag = 1 << 7
    /// The message is one recording (`IS_VOICE_MESSAGE`).
    public static let voiceFlag = 1 << 13
    /// The message is a forward (`HAS_SNAPSHOT`). The server alone sets it.
    public static let snapshotFlag = 1 << 14
    /// The message consists of components alone (`IS_COMPONENTS_V2`). Once set it stays.
    public static let componentsFlag = 1 << 15
    /// Flux's own: the server sent the message at a time that its author chose. So it does not say that they have read the channel.
    package static let scheduledFlag = 1 << 29
    /// Marks a message that came over the bridge. A trigger knows this number too.
    package static let bridgedFlag = 1 << 28
    /// Its author asks the plugin that started its thread to pass it on. No edit sets or clears it.
    static let answerFlag = 1 << 26
    /// A moderator has made it the first message of a post.
    package static let movedFlag = 1 << 25
    /// The flag of a message that notifies nobody.
    public static let silentFlag = 4096
    /// The flags that a sender may set.
    public static let senderFlags = suppressEmbedsFlag | silentFlag | voiceFlag | componentsFlag | answerFlag
}
