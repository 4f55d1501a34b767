import FluxAPI
import FluxCore
import FluxFiles
import FluxStore

/// What an error means for a bridged channel, by Discord's documented status and error codes. It does no I/O.
struct BridgeFailure: Equatable {
    enum Scope {
        /// A repeat would fail too, and other messages can cross. The message is skipped.
        case message
        /// The bridge's webhook is gone. Another one is made.
        case webhook
        /// No message can cross, as far as the error says. The request is retried.
        case channel
        /// The token is wrong, or another node has taken over.
        case bridge
    }

    enum Request {
        /// A new message to Discord.
        case send
        /// An edit or a deletion, or the read of one message.
        case other
    }

    let scope: Scope
    /// The reason and the remedy.
    let text: String
    private let isRefusal: Bool

    init(_ error: any Error, of request: Request = .other) {
        isRefusal = (error as? DiscordError)?.status != nil
        switch error {
        case DiscordError.wrongToken, StoreError.fenced:
            (scope, text) = (.bridge, "\(error)")
        case DiscordError.refused(let status, let code, _):
            scope = Self.scope(status: status, code: code, of: request)
            text = "\(error) \(Self.remedy(status: status, code: code))"
        case DiscordError.unreachable:
            (scope, text) = (.channel, "\(error) If it lasts, check discordstatus.com and this server's network.")
        case DiscordError.limited:
            (scope, text) = (.channel, "Discord's rate limit is reached. The bridge goes on when it ends.")
        case let error as APIError:
            let isOfMessage = error.status <= 500 && error.status != 429 && error != .unknownChannel
            (scope, text) = (isOfMessage ? .message : .channel, "This server refused it: \(error.fieldsAndReasons)")
        case let error as StoreError:
            (scope, text) = (error.isPermanentRefusal ? .message : .channel, "\(error). Run flux doctor.")
        case StorageError.full:
            (scope, text) = (.channel, "This server has no room for files. Free space, or run flux admin file clean.")
        case is StorageError:
            (scope, text) = (.channel, "This server's file storage fails. Run flux doctor.")
        default:
            (scope, text) = (.channel, "\(error)")
        }
    }

    /// The pause after so many failures in a row. Too many refusals ban the address, so theirs grows to a minute.
    func backoff(after failures: Int) -> Duration {
        Backoff(first: .milliseconds(500), longest: .seconds(isRefusal ? 60 : 16)).delay(after: failures)
    }

    private static func scope(status: Int, code: Int, of request: Request) -> Scope {
        switch code {
        // Unknown webhook; invalid webhook token. Only its own webhook can edit a message, so a new one helps no edit.
        case 10_015, 50_027: request == .send ? .webhook : .message
        // Unknown channel or guild; missing access; no text channel.
        case 10_003, 10_004, 50_001, 50_008: .channel
        // Unauthorized; unverified; sending or the feature is disabled for now; blocked by Cloudflare; invalid token.
        case 40_001, 40_002, 40_004, 40_006, 40_333, 50_014: .channel
        // Write limits of a channel, a guild and a service.
        case 20_016, 20_028, 20_029, 40_062: .channel
        // Missing permissions. Without Manage Messages only deletions fail.
        case 50_013: request == .send ? .channel : .message
        // Without a code, the response may be a proxy's.
        case 0: [400, 413, 415].contains(status) || status == 404 && request == .other ? .message : .channel
        default: .message
        }
    }

    private static func remedy(status: Int, code: Int) -> String {
        switch code {
        case 10_003: "The channel is gone on Discord. Take it out of the bridge."
        case 10_004: "Invite the bot again."
        case 10_015, 50_027: "The bridge makes a new webhook, and cannot edit the messages of the old one."
        case 30_007, 30_058: "Delete a webhook on Discord, so that the bridge can make its own."
        case 50_001, 50_013: "Give the bot's role the Administrator permission on Discord."
        case 200_000, 200_001, 240_000: "Discord's filters block it. Check the guild's AutoMod rules there."
        case 400_001: "Discord's support can lift that limit."
        case _ where status == 413 || code == 40_005 || code == 50_045: "Send smaller files."
        case _ where status == 400: "Discord does not accept this content. Send it in another form."
        default: "If it lasts, check the bot's permissions on Discord, and discordstatus.com."
        }
    }
}

/// Finds out whether failures that look like an outage concern only the first change that waits for Discord. They do if later
/// messages arrive while that change keeps failing. So an outage skips nothing.
///
/// The bridge skips a refused message once a later one has arrived, and a message without a response once five have.
/// After three attempts without a response, it sends files as links. If the first message gets through after all, the
/// bridge withdraws the later ones from Discord and sends them again in order, without their reactions.
struct BridgeAttempts {
    enum Step: Equatable {
        case first(withFiles: Bool)
        case laterMessage
        case skip(reason: String)
    }

    private static let round = 3
    /// Later messages that must arrive before a change without an answer is skipped, because some outages fail only a share of
    /// the requests. After a refusal one is enough.
    private static let arrivalsNeeded = 5

    private(set) var next = Step.first(withFiles: true)
    private var unanswered = 0
    private var arrivals = 0

    /// - Parameter isRefusal: nothing was done, so a later message can be tried at once.
    mutating func firstFailed(_ reason: String, isRefusal: Bool) {
        if !isRefusal { unanswered += 1 }
        if arrivals >= (isRefusal ? 1 : Self.arrivalsNeeded) {
            next = .skip(reason: reason)
        } else {
            next = isRefusal || arrivals > 0 || unanswered.isMultiple(of: Self.round) ? .laterMessage : retry
        }
    }

    mutating func triedLater(hasArrived: Bool) {
        if hasArrived { arrivals += 1 }
        next = retry
    }

    /// An upload that keeps timing out may be too slow for the line.
    private var retry: Step { .first(withFiles: unanswered < Self.round) }
}
