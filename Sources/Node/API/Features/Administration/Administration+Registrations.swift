import FluxCore
import FluxStore

extension Administration {
    var approvals: ApprovalQueue { ApprovalQueue(system: system, services: services) }

    @RouteBuilder var registrationRoutes: [Route] {
        admin(
            .get, "/admin/registrations", "List pending registrations",
            query: ["before?": .id, "limit?": .range(1, 200)],
            response: ["registrations": .list(.registration), "total": .integer], notes: "The newest comes first."
        ) { request in
            let page = try ListPage(request.query)
            let found = try await approvals.store.list(before: page.before, limit: page.limit)
            return ["registrations": .array(found), "total": JSON(try await approvals.store.count())]
        }
        admin(
            .delete, "/admin/registrations", "Reject registrations up to an id", query: ["through": .id],
            response: ["rejected": .integer]
        ) { request in
            guard let last = try request.conditions("through").snowflake("through") else {
                throw APIError.form(["through"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
            }
            return ["rejected": JSON(try await approvals.reject(from: nil, through: last))]
        }
        admin(
            .get, "/admin/registrations/{registration}", "Get a pending registration",
            segments: ["registration": .text],
            response: .registration, errors: [910_077], notes: "The path takes an id or a username."
        ) { try await registration(of: $0).fields }
        admin(
            .post, "/admin/registrations/{registration}/approve", "Approve a registration",
            segments: ["registration": .text], response: ["user_id": .id], errors: [910_077]
        ) { request in
            let id = try await registration(of: request).id
            return ["user_id": JSON(try await approvals.approve(id))]
        }
        admin(
            .delete, "/admin/registrations/{registration}", "Reject a registration", segments: ["registration": .text],
            response: ["rejected": .integer], errors: [910_077]
        ) { request in
            let id = try await registration(of: request).id
            guard try await approvals.reject(from: id, through: id) == 1 else { throw APIError.unknownRegistration }
            return ["rejected": 1]
        }
    }

    private func registration(of request: APIRequest) async throws -> (id: Snowflake, fields: JSON) {
        let name = String(try request.text("registration").trimmingPrefix("@")).lowercased()
        guard !name.utf8.contains(0), let found = try await approvals.store.find(name),
            let id = found["id"]?.snowflakeValue
        else {
            throw APIError.unknownRegistration
        }
        return (id, found)
    }
}

extension Schema {
    fileprivate static let registration = named(
        "Registration",
        [
            "id": .id, "username": .text, "global_name": .nullable(.text), "email": .nullable(.text), "reason": .text,
            "address": .text, "oidc": .bool, "home?": .nullable(.text), "inviter_name": .nullable(.text),
            "created_at": .time,
        ])
}
