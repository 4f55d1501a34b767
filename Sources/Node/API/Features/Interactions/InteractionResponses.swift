import FluxCommands
import FluxCore
import FluxStore

/// Carries out a bot's answers to interactions: one callback, then any follow-ups (protocol 8). The token is their only credential.
struct InteractionResponses: Sendable {
    private let interactions: Interactions
    private let ephemeral: EphemeralMessages
    private let services: Services

    init(database: Database, services: Services) {
        interactions = Interactions(database)
        ephemeral = EphemeralMessages(database)
        self.services = services.keepingPrivateFiles
    }

    /// The callback. Follow-ups come by the routes of webhooks.
    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/interactions/{interaction}/{token}/callback", "Answer an interaction", access: .anyone,
            query: ["with_response?": .bool], body: .interactionResponse, takesFiles: true,
            responses: [200: .interactionResult, 204: nil], errors: [10062, 40060],
            notes: "The token is the only credential. A refused response may be corrected and sent again."
        ) { request in
            let (id, wantsResult) = (try request.id("interaction"), try request.query.flag("with_response") ?? false)
            guard let token = InteractionToken(try request.text("token")),
                let interaction = try await interactions.find(tokenHash: token.hash), interaction.id == id
            else { throw APIError.unknownInteraction }
            let result = try await takeCallback(rechecking(token, request, else: .unknownInteraction), of: interaction)
            return wantsResult ? .json(result) : .noContent
        }
    }

    /// A token ends when its bot leaves the guild, which may happen while the body arrives.
    private func rechecking(_ token: InteractionToken, _ request: APIRequest, else refusal: APIError) -> APIRequest {
        let hash = token.hash
        return request.rechecking {
            guard try await interactions.find(tokenHash: hash) != nil else { throw refusal }
        }
    }

    /// Tells people of their interactions that no bot has answered in time. Any node may do so for any other.
    func failOverdue() async throws {
        _ = try await boundedMap(try await interactions.failOverdue(), concurrency: 16) {
            await tell(.interactionFailure, of: $0)
        }
    }

    /// Fails an interaction that could not be delivered, unless it has been answered.
    func fail(_ interaction: Interaction) async throws {
        if try await interactions.move(interaction.id, from: .waiting, to: .failed) {
            await tell(.interactionFailure, of: interaction)
        }
    }

    /// Sends the person an event about their interaction. Its loss must not fail an answer that stands; clients stop waiting by themselves.
    func tell(_ kind: EventKind, of interaction: Interaction, _ more: JSON = .null) async {
        await services.announce(kind, interaction.receipt.overlaid(with: more), to: interaction.userID)
    }

    func messages(of interaction: Interaction) -> InteractionMessages {
        InteractionMessages(interaction: interaction, services: services, ephemeral: ephemeral)
    }

    // MARK: The callback

    /// Takes the first answer from a request's body. After a refusal the bot may try again.
    func takeCallback(_ request: APIRequest, of interaction: Interaction) async throws -> JSON {
        guard try await interactions.move(interaction.id, from: .waiting, to: .answering) else {
            throw APIError.interactionAnswered
        }
        do {
            return try await services.withMessageBody(
                of: request, in: interaction.channelID, author: interaction.applicationID, message: \.["data"]
            ) { body, files in
                try await carryOut(InteractionResponse(body, to: interaction), files: files, of: interaction)
            }
        } catch {
            await services.logger.attempt("reopen an interaction after a refused answer") {
                try await interactions.move(interaction.id, from: .answering, to: .waiting)
            }
            throw error
        }
    }

    private func carryOut(_ response: InteractionResponse, files: [Attachment], of interaction: Interaction)
        async throws -> JSON
    {
        var answered = interaction
        var message: JSON?
        let isLoading = response.kind == .deferredMessage
        switch response.kind {
        case .message, .deferredMessage:
            message = try await messages(of: interaction).send(response.data, files: files, isLoading: isLoading)
            answered.originalID = message?["id"]?.snowflakeValue
        case .update, .deferredUpdate:
            answered.originalID = interaction.sourceID
            if response.kind == .update, let source = interaction.sourceID {
                message = try await messages(of: interaction).edit(source, response.data, files: files)
            }
        case .modal:
            answered.originalID = interaction.sourceID
            answered.modal = response.data
        case .choices:
            await tell(.applicationCommandAutocompleteResponse, of: interaction, response.data)
        }
        try await interactions.finish(answered, isLoading: isLoading)
        if let modal = answered.modal {
            let place: JSON = [
                "application_id": JSON(interaction.applicationID), "channel_id": JSON(interaction.channelID),
            ]
            await tell(.interactionModalCreate, of: interaction, modal.overlaid(with: place))
        }
        await tell(.interactionSuccess, of: interaction)
        return response.result(for: interaction, message: message)
    }

    // MARK: Follow-ups

    /// Returns nil, without reading the body, if the segment `token` does not have the form of an interaction's.
    func respond(_ action: WebhookMessageAction, _ request: APIRequest) async throws -> APIResponse? {
        guard let token = InteractionToken(try request.text("token")) else { return nil }
        let interaction = try await answered(token, of: request.id("webhook"))
        let request = rechecking(token, request, else: .invalidWebhookToken)
        let messages = messages(of: interaction)
        if action == .send {
            return try await services.withMessageBody(
                of: request, in: interaction.channelID, author: interaction.applicationID
            ) { body, files in
                .json(try await followUp(body, files: files, messages))
            }
        }
        guard let id = try request.text("message") == "@original" ? interaction.originalID : request.id("message")
        else {
            throw APIError.unknownMessage
        }
        if action == .get { return .json(try await messages.find(id)) }
        var response = APIResponse.noContent
        if action == .edit {
            response = try await services.withMessageBody(
                of: request, in: interaction.channelID, author: interaction.applicationID
            ) { body, files in
                .json(try await messages.edit(id, body, files: files))
            }
        } else {
            try await messages.delete(id)
        }
        if id == interaction.originalID { try await interactions.setLoading(false, of: interaction.id) }
        return response
    }

    /// The first follow-up after a deferred answer fills that message, as on Discord.
    private func followUp(_ body: JSON, files: [Attachment], _ messages: InteractionMessages) async throws -> JSON {
        let interaction = messages.interaction
        guard let original = interaction.originalID, try await interactions.setLoading(false, of: interaction.id) else {
            return try await messages.send(body, files: files)
        }
        do {
            return try await messages.edit(original, body, files: files)
        } catch let error as APIError where error == .unknownMessage {
            // A moderator, or the bot's own purge, has deleted it.
            return try await messages.send(body, files: files)
        } catch {
            await services.logger.attempt("mark an interaction as loading again") {
                try await interactions.setLoading(true, of: interaction.id)
            }
            throw error
        }
    }

    /// Waits up to 3 s for the first answer. An HTTP endpoint cannot know when its response has been carried out.
    private func answered(_ token: InteractionToken, of application: ApplicationID) async throws -> Interaction {
        for milliseconds in [0, 25, 50, 100, 200, 400, 800, 1_425] {
            if milliseconds > 0 { try await Task.sleep(for: .milliseconds(milliseconds)) }
            guard let interaction = try await interactions.find(tokenHash: token.hash),
                interaction.applicationID == application,
                interaction.kind != .autocomplete
            else { throw APIError.invalidWebhookToken }
            if interaction.state == .answered { return interaction }
        }
        throw APIError.unknownWebhook
    }
}
