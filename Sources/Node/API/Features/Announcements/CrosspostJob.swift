import FluxCommands
import FluxCore
import FluxStore

/// Brings published messages, their edits and their deletions to the channels that follow.
///
/// Every node runs it. A delivery is made at least once, and the follower's channel applies it once (I11). Messages take turns, a page
/// of followers at a time, so one with many followers holds up no other.
struct CrosspostJob: Sendable {
    /// The most deliveries of a node at a time.
    private static let concurrency = 8
    /// Well under the 10 seconds after which a page is given out again.
    private static let renewalInterval = Duration.seconds(3)

    let services: Services
    let crossposts: Crossposts

    /// Works until nothing is due. A follower that fails is tried again in the message's next pass, and its error is thrown at the end.
    func run() async throws {
        var failure: (any Error)?
        while !Task.isCancelled, let delivery = try await crossposts.takeDue() {
            let page = try await crossposts.followers(of: delivery)
            let outcomes = try await deliver(delivery, toAll: page)
            var delivered: [WebhookID] = []
            for outcome in outcomes {
                do { delivered.append(try outcome.get()) } catch { failure = error }
            }
            try await crossposts.finish(delivery, page: page, delivered: delivered)
        }
        if let failure { throw failure }
    }

    /// Renews the page meanwhile. Otherwise nodes would take a slow page from each other, and none could finish it.
    private func deliver(_ delivery: Crossposts.Delivery, toAll page: [Crossposts.Follower]) async throws
        -> [Result<WebhookID, any Error>]
    {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                while (try? await Task.sleep(for: Self.renewalInterval)) != nil {
                    try? await crossposts.renew(delivery)
                }
            }
            defer { group.cancelAll() }
            return try await boundedMap(page, concurrency: Self.concurrency) { await deliver(delivery, to: $0) }
        }
    }

    private func deliver(_ delivery: Crossposts.Delivery, to follower: Crossposts.Follower) async
        -> Result<WebhookID, any Error>
    {
        do {
            // A deletion reveals nothing, so it also reaches those who have lost access.
            if !delivery.isDeleted {
                guard !follower.lacksAgeRestriction, let creator = follower.creatorID, let guild = delivery.guildID,
                    try await services.canFollow(delivery.channelID, in: guild, as: creator)
                else { return .success(follower.webhookID) }
            }
            let operation = CrosspostOperation.deliver(
                delivery.messageID, from: delivery.channelID, in: delivery.guildID, by: follower.webhookID)
            _ = try await services.owners.perform(
                ChannelCommand(caller: .nobody, operation: .crosspost(operation)), on: follower.channelID)
        } catch let error as APIError where error.status == 404 {
            // The follower has deleted its copy, or its channel.
        } catch { return .failure(error) }
        return .success(follower.webhookID)
    }
}
