import FluxCommands
import FluxCore
import FluxOutgoing
import FluxStore
import HTTPTypes
import Hummingbird
import NIOCore

/// Application commands and interactions. `POST /interactions` checks a person's use of a command, a component or a modal, and delivers it to the bot (protocol 8).
public struct InteractionFeature: Feature {
    public let tag = "Interactions"
    private let applications: Applications
    private let applicationService: ApplicationService
    private let accounts: AdministeredUsers
    private let commands: ApplicationCommands
    private let interactions: Interactions
    private let answers: InteractionResponses
    private let endpoints: InteractionEndpoints
    private let services: Services

    public init(
        services: Services, database: Database, system: AccountSystem, outgoing: OutgoingHTTP
    ) {
        applications = Applications(database)
        applicationService = ApplicationService(
            database: database, system: system, owners: services.owners, directory: services.directory)
        accounts = AdministeredUsers(database)
        commands = ApplicationCommands(database)
        interactions = Interactions(database)
        answers = InteractionResponses(database: database, services: services)
        endpoints = InteractionEndpoints(outgoing: outgoing)
        self.services = services.keepingPrivateFiles
    }

    public var jobs: [Job] {
        [
            Job("interactions.time_out", every: .seconds(1)) { try await answers.failOverdue() }
                .onChange(in: interactions.database, orAt: .unansweredInteractions),
            Job("interactions.purge", every: .seconds(60)) { try await interactions.forgetExpired() },
        ]
    }

    public var routes: [Route] {
        Route(
            .post, "/interactions", "Begin an interaction", access: .person, body: .interaction, takesFiles: true,
            needs: .viewChannel, errors: [10063], notes: "A repeated `nonce` does nothing."
        ) {
            try await begin($0)
        }
        answers.routes
        ApplicationCommandRoutes(applications: applicationService, commands: commands, services: services).routes
        CommandAccessRoutes(applications: applicationService, commands: commands, services: services).routes
    }

    private func begin(_ request: APIRequest) async throws -> APIResponse {
        var form: MultipartForm?
        if request.contentType == "multipart/form-data" {
            form = try await MultipartForm.read(request.http, limits: services.multipart(), spool: services.spool)
        }
        let invocation = try InteractionRequest(form == nil ? await request.json() : form?.payload ?? .null)
        // Autocomplete is outside the channel's rate limit, so it must not store files.
        let uploads = invocation.kind == .autocomplete ? [] : form?.files ?? []
        var place = try await admit(request, to: invocation.channelID, withFiles: !uploads.isEmpty)
        if invocation.kind != .autocomplete,
            case .refused(let refusal) = await request.limits.admit(
                bucket: .messageCreate, credential: request.credential, address: request.context.clientAddress,
                major: invocation.channelID.rawValue, at: Double(Timestamp.now().milliseconds) / 1_000)
        {
            return refusal
        }
        guard let application = try await applications.find(invocation.applicationID) else {
            throw APIError.unknownApplication
        }
        if !uploads.isEmpty { try await services.attachments.checkQuota(of: place.userID, adding: uploads) }
        let files = try await services.attachments.keep(uploads, describedBy: invocation.data, in: invocation.channelID)
        let token = InteractionToken()
        let interaction: Interaction
        let event: JSON
        do {
            try await services.attachments.charge(files.map(\.attachment), to: place.userID)
            // Storing the files has taken time.
            if !files.isEmpty { place = try await admit(request, to: invocation.channelID, withFiles: true) }
            (interaction, event) = try await compose(invocation, at: place, files: files, token: token)
        } catch {
            await services.attachments.discard(files.map(\.attachment), in: invocation.channelID)
            throw error
        }
        guard try await interactions.insert(interaction, tokenHash: token.hash) else { return .noContent }
        await answers.tell(.interactionCreate, of: interaction)
        if try await !deliver(event, of: interaction, to: application, request) {
            try await answers.fail(interaction)
        }
        return .noContent
    }

    /// The channel as the caller has it now, if they may begin an interaction there.
    private func admit(_ request: APIRequest, to channel: ChannelID, withFiles: Bool) async throws -> InteractionContext
    {
        try await request.recheckAccess()
        let place = try await InteractionContext(channel, for: request.caller.userID, services)
        // A moderation bot would act for a stolen account.
        if let access = place.access, let guild = place.guildID {
            try await services.checkHold(access, in: guild, request)
        }
        guard place.access?.isSilenced != true, !withFiles || place.permissions.contains(.attachFiles) else {
            throw APIError.missingPermissions
        }
        return place
    }

    /// Checks the request, and makes the interaction and the bot's INTERACTION_CREATE.
    private func compose(
        _ invocation: InteractionRequest, at place: InteractionContext, files: [AttachmentStore.KeptFile],
        token: InteractionToken
    ) async throws -> (Interaction, JSON) {
        guard let account = try await services.directory.user(place.userID) else { throw APIError.unauthorized }
        let user = JSON.written { account.write(to: &$0) }
        let surroundings = try await place.description(for: invocation.applicationID, user: user)
        var interaction = Interaction(
            id: try services.owners.mintID(), kind: invocation.kind, applicationID: invocation.applicationID,
            userID: place.userID,
            channelID: place.channelID)
        interaction.guildID = place.guildID
        interaction.nonce = invocation.nonce
        var input = InteractionInput(
            files: Dictionary(files.map { ($0.index, $0.attachment.id) }) { first, _ in first })
        let (message, opener) = try await read(invocation, at: place, into: &input, &interaction)
        if let stray = files.first(where: { file in !input.references.contains { $0.id == file.attachment.id } }) {
            throw APIError.invalidInput(["files", String(stray.index)], "No option or field names this file.")
        }
        let attachments = files.map { file in
            JSON.written { file.attachment.write(to: &$0, mediaBase: services.mediaBase, channelID: place.channelID) }
                .overlaid(with: ["ephemeral": true])
        }
        let resolved = try await ReferenceResolver.resolve(
            input.references, at: place, for: invocation.applicationID, files: attachments)
        interaction.isPrivate = interaction.commandID != nil && !place.mayWrite
        interaction.describe(input, by: user, resolved: resolved, opener: opener)
        let data = input.references.isEmpty ? input.data : input.data.overlaid(with: ["resolved": resolved])
        let details = JSON(members: [
            "application_id": JSON(invocation.applicationID), "channel_id": JSON(place.channelID),
            "token": .string(token.text),
            "version": 1, "data": data, "message": message, "locale": .string(invocation.locale ?? account.locale),
            "entitlements": .array([]), "attachment_size_limit": JSON(services.multipart().fileBytes),
        ])
        let identity = interaction.metadata.keeping(["id", "type", "authorizing_integration_owners"])
        return (interaction, surroundings.overlaid(with: identity).overlaid(with: details))
    }

    /// Checks the input against its command, message or modal. Returns the message and the interaction that it came from, if any.
    private func read(
        _ invocation: InteractionRequest, at place: InteractionContext, into input: inout InteractionInput,
        _ interaction: inout Interaction
    ) async throws -> (message: JSON?, opener: Interaction?) {
        let messages = answers.messages(of: interaction)
        switch invocation.kind {
        case .command, .autocomplete:
            let command = try await usableCommand(invocation.subjectID, of: invocation.applicationID, at: place)
            try input.read(invocation.data, for: command, isAutocomplete: invocation.kind == .autocomplete)
            interaction.commandID = command.id
            interaction.focusedType = input.focusedType
            return (.none, nil)
        case .component:
            let message = try await messages.find(invocation.subjectID)
            try input.read(invocation.data, forMessage: message)
            interaction.sourceID = invocation.subjectID
            return (message, nil)
        case .modal:
            guard let opener = try await interactions.find(withModal: invocation.subjectID), let modal = opener.modal,
                (opener.userID, opener.applicationID, opener.channelID) == (
                    place.userID, invocation.applicationID, place.channelID
                )
            else { throw APIError.unknownInteraction }
            // The person may have lost the command while its modal was open.
            if let id = opener.commandID {
                interaction.commandID = try await usableCommand(id, of: invocation.applicationID, at: place).id
            }
            try input.read(invocation.data, forModal: modal)
            interaction.sourceID = opener.sourceID
            guard let source = opener.sourceID else { return (.none, opener) }
            return (try await unlessHidden { try await messages.find(source) }, opener)
        }
    }

    private func usableCommand(_ id: Snowflake, of application: ApplicationID, at place: InteractionContext)
        async throws
        -> ApplicationCommand
    {
        guard let command = try await commands.find(id), command.applicationID == application else {
            throw APIError.unknownCommand
        }
        var rules: [Snowflake: CommandPermissions] = [:]
        if let guild = place.guildID { rules = try await commands.permissions(in: guild, of: application) }
        guard place.allows(command, rules: rules) else { throw APIError.missingPermissions }
        return command
    }

    /// Returns false if no answer will come: the bot has no session, or its endpoint failed or is a locked person's.
    private func deliver(
        _ event: JSON, of interaction: Interaction, to application: FluxCore.Application, _ request: APIRequest
    ) async throws -> Bool {
        guard application.interactionsEndpointURL != nil else {
            return try await services.publish(.interactionCreate, event, to: application.id).hasSessions
        }
        guard try await !accounts.isLocked(application.ownerID) else { return false }
        do {
            let response = try await endpoints.post(event, to: application)
            guard (200..<300).contains(response.status) else { throw OutgoingError.failed("status \(response.status)") }
            // Otherwise the bot answers by the callback's route.
            guard response.status == 200, !response.body.isEmpty else { return true }
            var head = HTTPRequest(method: .post, scheme: nil, authority: nil, path: "/")
            head.headerFields[.contentType] = response.headers.first(name: "content-type")
            let callback = Request(head: head, body: RequestBody(buffer: ByteBuffer(bytes: response.body)))
            _ = try await answers.takeCallback(
                APIRequest(http: callback, context: request.context, credential: nil, limits: request.limits),
                of: interaction)
            return true
        } catch {
            request.context.logger.info(
                "a bot's endpoint failed", metadata: ["application": "\(application.id)", "error": "\(error)"])
            return false
        }
    }
}
