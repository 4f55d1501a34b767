import FluxCore

/// Writes the OpenAPI 3.1 document of a list of routes.
struct OpenAPIDocument {
    /// The operations by path and method.
    private var paths: [String: [String: JSON]] = [:]
    private var definitions: [String: JSON] = [:]

    /// Captured segments are ids, except these.
    private static let segments: [String: Schema] = ["token": .text, "code": .string(1, 32)]

    static func encode(_ routes: [(route: Route, tag: String)]) -> [UInt8] {
        var document = OpenAPIDocument()
        for (route, tag) in routes { document.add(route, tag: tag) }
        return document.finish().encoded()
    }

    private static func security(_ route: Route) -> JSON {
        let schemes: [String] =
            switch route.access {
            case .anyone, .client: []
            case .bearer: ["oauth2"]
            case .user: ["person", "cookie", "bot"]
            case .person: ["person", "cookie"]
            case .bot: ["bot"]
            }
        let scoped: [JSON] = route.scope.map { [["oauth2": [.string($0.rawValue)]]] } ?? []
        let personal: [JSON] = route.takesPersonalToken ? [["personalToken": []]] : []
        let plain: [JSON] = schemes.map { [$0: []] }
        return .array(plain + personal + scoped)
    }

    private mutating func add(_ route: Route, tag: String) {
        guard let description = route.description else { return }
        var operation = JSONObject()
        let words = description.summary.lowercased().replacing("'", with: "").split { !$0.isLetter && !$0.isNumber }
        operation["operationId"] = .string(words.filter { !["a", "an", "the"].contains($0) }.joined(separator: "_"))
        operation["summary"] = .string(description.summary)
        operation["tags"] = [.string(tag)]
        operation["description"] = description.notes.map(JSON.string)
        operation["x-permissions"] = .array(description.permissions.names.map(JSON.string))
        operation["x-error-codes"] = .array(description.errors.map { JSON($0) })
        operation["x-rate-limit"] = route.limit.map { .string($0.name) }
        operation["x-cluster-version"] = route.version.map { .string($0.description) }
        if let access = route.tokenAccess(user: "@me")?.name { operation["x-token-access"] = .string(access) }
        let captured = route.path.split(separator: "/").filter { $0.hasPrefix("{") }.map { segment -> JSON in
            let name = String(segment.dropFirst().dropLast())
            let schema = description.segments[name] ?? Self.segments[name] ?? .id
            return ["name": .string(name), "in": "path", "required": true, "schema": use(schema)]
        }
        operation["parameters"] = .array(
            captured + parameters(description.query, in: "query") + parameters(description.headers, in: "header"))
        if let body = description.body {
            var content = JSONObject()
            content[route.access == .client ? Route.formType : "application/json"] = ["schema": use(body)]
            if let form = description.form { content["multipart/form-data"] = ["schema": use(form)] }
            operation["requestBody"] = ["required": true, "content": .object(content)]
        }
        var responses = JSONObject()
        for (status, schema) in description.responses.sorted(by: { $0.key < $1.key }) {
            responses[String(status)] = response("Success", schema, as: description.mediaType)
        }
        for (status, name) in [("429", "RateLimited"), ("4XX", "Refused"), ("5XX", "Unavailable")] {
            responses[status] = ["$ref": .string("#/components/responses/\(name)")]
        }
        operation["responses"] = .object(responses)
        operation["security"] = Self.security(route)
        paths[route.path, default: [:]][route.method.rawValue.lowercased()] = .object(operation)
    }

    private mutating func parameters(_ schema: Schema, in place: JSON) -> [JSON] {
        let object = use(schema)
        let required = object["required"]?.arrayValue ?? []
        return (object["properties"]?.objectValue?.members ?? []).map { member in
            let name = JSON.string(member.key)
            return ["name": name, "in": place, "required": .bool(required.contains(name)), "schema": member.value]
        }
    }

    private mutating func response(_ meaning: JSON, _ schema: Schema?, as mediaType: String = "application/json")
        -> JSON
    {
        guard let schema else { return ["description": meaning] }
        return ["description": meaning, "content": [mediaType: ["schema": use(schema)]]]
    }

    /// Returns a schema's JSON, and adds the schemas that it names to the components.
    private mutating func use(_ schema: Schema) -> JSON {
        definitions.merge(schema.definitions) { first, _ in first }
        return schema.json
    }

    private mutating func finish() -> JSON {
        let responses: JSON = [
            "RateLimited": response("Try again after retry_after seconds.", .rateLimited),
            "Refused": response(
                "The request was refused. With code 50035, errors names each field and its reason.", .error),
            "Unavailable": response(
                "The server cannot do it at present. With code 130000, nothing was stored.", .error),
        ]
        let scopes = JSON.object(JSONObject(OAuthScope.allCases.map { .init(key: $0.rawValue, value: "") }))
        let flows: JSON = [
            "authorizationCode": [
                "authorizationUrl": "/oauth2/authorize", "tokenUrl": "/api/oauth2/token", "scopes": scopes,
            ],
            "clientCredentials": ["tokenUrl": "/api/oauth2/token", "scopes": scopes],
        ]
        let schemes: JSON = [
            "person": ["type": "http", "scheme": "bearer", "bearerFormat": "JWT"],
            "cookie": ["type": "apiKey", "in": "cookie", "name": "flux_access"],
            "bot": ["type": "apiKey", "in": "header", "name": "Authorization", "description": "`Bot TOKEN`"],
            "personalToken": ["type": "apiKey", "in": "header", "name": "Authorization"],
            "oauth2": ["type": "oauth2", "flows": flows],
        ]
        return [
            "openapi": "3.1.0", "info": ["title": "Flux", "version": "10"], "servers": [["url": "/api/v10"]],
            "paths": Self.sorted(paths.mapValues(Self.sorted)),
            "components": ["schemas": Self.sorted(definitions), "responses": responses, "securitySchemes": schemes],
        ]
    }

    /// Sorted keys, so that all nodes serve the same bytes.
    private static func sorted(_ members: [String: JSON]) -> JSON {
        .object(JSONObject(members.sorted { $0.key < $1.key }.map { JSONObject.Member(key: $0.key, value: $0.value) }))
    }
}
