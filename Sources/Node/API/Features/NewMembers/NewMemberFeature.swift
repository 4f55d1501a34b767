import FluxCommands
import FluxCore
import FluxStore

/// Screening, join requests, onboarding and the welcome screen (docs/api/new-members.md).
public struct NewMemberFeature: Feature {
    public let tag = "New members"
    let services: Services
    let database: Database

    public init(services: Services, database: Database) {
        self.services = services
        self.database = database
    }

    public var jobs: [Job] {
        [
            Job("join_requests.purge", every: .seconds(3_600)) {
                try await JoinRequests(database).purge(at: database.purgeCutoff)
            }
        ]
    }

    public var routes: [Route] {
        screeningRoutes
        requestRoutes
        onboardingRoutes
    }

    @RouteBuilder private var screeningRoutes: [Route] {
        Route(
            .get, "/guilds/{guild}/member-verification", "Get the screening form", access: .user,
            query: ["invite_code?": .text], response: .screening,
            notes: "It needs a membership, a join request or an invite."
        ) { request in
            let code = request.query.all("invite_code").first
            return try await perform(.screening, request, body: ["invite_code": code.map(JSON.string) ?? .null])
        }
        Route(
            .patch, "/guilds/{guild}/member-verification", "Change the screening form", access: .user,
            limit: .guildChange, body: .screeningChange, response: .screening, needs: .manageGuild
        ) { try await perform(.updateScreening, $0, body: $0.json()) }
    }

    @RouteBuilder private var requestRoutes: [Route] {
        Route(
            .get, "/guilds/{guild}/requests", "List join requests", access: .user,
            query: [
                "status?": .choice("SUBMITTED", "REJECTED", "APPROVED"), "before?": .id, "after?": .id,
                "limit?": .range(1, 100),
            ], response: ["total": .integer, "guild_join_requests": .list(.joinRequest)], needs: .kickMembers,
            notes: "The newest comes first, or the oldest with `after` alone. STARTED ones are left out."
        ) { try await listRequests($0) }
        Route(
            .patch, "/guilds/{guild}/requests/{request}", "Approve or reject a join request", access: .user,
            body: ["action": .choice("APPROVED", "REJECTED"), "rejection_reason?": .nullable(.string(0, 160))],
            response: .joinRequest, needs: .kickMembers, errors: [150_016, 910_030],
            notes: "An approval adds the member, who is not pending."
        ) { try await perform(.reviewRequest, id: $0.id("request"), $0, body: $0.json()) }
        Route(
            .put, "/guilds/{guild}/requests/@me", "Accept the rules or apply", access: .person, limit: .guildChange,
            body: .screeningAnswers, response: .joinRequest,
            errors: [40007, 150_002, 150_009, 150_024, 910_031, 910_032],
            notes: """
                It takes every field with its `response`, in order, and refuses an outdated `version`. The request
                replaces an earlier one, and has a new id.
                """
        ) { try await perform(.submitRequest, $0, body: $0.json()) }
        Route(
            .delete, "/guilds/{guild}/requests/@me", "Withdraw own join request", access: .person, limit: .guildChange,
            errors: [150_016, 150_024], notes: "Applying again then needs an invite."
        ) { try await perform(.withdrawRequest, $0) }
        Route(
            .get, "/users/@me/join-request-guilds", "List the guilds applied to", access: .person,
            response: .list(.all(.guildBrief, ["join_request": .joinRequest])),
            notes: "It lists up to 200, without those that have approved."
        ) { request in
            let open = try await JoinRequests(database)
                .list(of: request.caller.userID, withApproved: false, limit: Memberships.personLimit)
            let guilds = open.map { request, guild in
                JSON.written { guild.writeBrief(to: &$0) }.overlaid(with: ["join_request": request.json])
            }
            return .json(JSON.array(guilds))
        }
    }

    @RouteBuilder private var onboardingRoutes: [Route] {
        Route(
            .get, "/guilds/{guild}/onboarding", "Get onboarding", access: .user, response: .onboarding,
            notes: "While it is off, this needs MANAGE_GUILD. A person also gets their `responses`."
        ) {
            try await perform(.onboarding, $0)
        }
        Route(
            .put, "/guilds/{guild}/onboarding", "Change onboarding", access: .user, limit: .guildChange,
            body: .onboardingChange, response: .onboarding, needs: [.manageGuild, .manageRoles],
            notes: "A prompt or option keeps its id if the request gives that id or the same title."
        ) { try await perform(.updateOnboarding, $0, body: $0.json()) }
        Route(
            .put, "/guilds/{guild}/onboarding-responses", "Answer onboarding", access: .person, limit: .guildChange,
            body: ["onboarding_responses?": .list(.id, 0, 750)],
            response: ["guild_id": .id, "user_id": .id, "onboarding_responses": .list(.id)], errors: [910_033],
            notes: "It takes the ids of all chosen options. A member who is timed out is refused."
        ) { try await perform(.answerOnboarding, $0, body: $0.json()) }
        Route(
            .get, "/guilds/{guild}/welcome-screen", "Get the welcome screen", access: .user, response: .welcomeScreen,
            notes: "While it is off, this needs MANAGE_GUILD. It lists only the channels that the caller can view."
        ) {
            try await perform(.welcomeScreen, $0)
        }
        Route(
            .patch, "/guilds/{guild}/welcome-screen", "Change the welcome screen", access: .user, limit: .guildChange,
            body: .welcomeScreenChange, response: .welcomeScreen, needs: .manageGuild
        ) { try await perform(.updateWelcomeScreen, $0, body: $0.json()) }
    }

    private func perform(
        _ operation: NewMemberOperation, id: Snowflake? = nil, _ request: APIRequest, body: JSON = .null
    ) async throws -> APIResponse {
        try await services.perform(.newMembers(operation, request: id), on: request.id("guild"), request, body: body)
    }

    private func listRequests(_ request: APIRequest) async throws -> APIResponse {
        let (guild, query, table) = (try request.id("guild"), request.query, JoinRequests(database))
        try await services.access(of: request.caller.userID, in: guild).require(.kickMembers)
        let wanted = query.all("status").first
        let statuses = [GuildJoinRequest.Status.submitted, .rejected, .approved].filter {
            wanted == nil || wanted == $0.rawValue
        }
        guard !statuses.isEmpty else {
            throw APIError.form(
                ["status"], code: "BASE_TYPE_CHOICES", message: "Value must be one of {SUBMITTED, REJECTED, APPROVED}.")
        }
        let page = try await table.page(
            of: guild, statuses: statuses, before: query.snowflake("before"), after: query.snowflake("after"),
            limit: query.integer("limit", in: 1...100) ?? 100)
        let people = try await Users(database).batch(Array(Set(page.map(\.userID) + page.compactMap(\.reviewerID))))
        let total = try await table.count(of: guild, statuses: statuses)
        let list: JSON = ["total": JSON(total), "guild_join_requests": .array(page.map { $0.json(people: people) })]
        return .json(list)
    }
}
