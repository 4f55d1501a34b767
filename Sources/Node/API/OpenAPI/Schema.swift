import FluxCore

/// A JSON Schema (2020-12). A dictionary literal is an object, in which a key that ends in `?` may be absent. Other keys are always allowed.
struct Schema: Sendable, ExpressibleByDictionaryLiteral {
    let json: JSON
    /// The named schemas that it refers to, at any depth.
    private(set) var definitions: [String: JSON] = [:]

    init(json: JSON, using parts: [Schema] = []) {
        self.json = json
        for part in parts { definitions.merge(part.definitions) { first, _ in first } }
    }

    @inline(never)  // It has hundreds of callers, and each runs once.
    init(dictionaryLiteral fields: (String, Schema)...) {
        var properties = JSONObject()
        for (key, schema) in fields { properties[key.hasSuffix("?") ? String(key.dropLast()) : key] = schema.json }
        let required = fields.map(\.0).filter { !$0.hasSuffix("?") }.map(JSON.string)
        self.init(
            json: ["type": "object", "properties": .object(properties), "required": .array(required)],
            using: fields.map(\.1))
    }

    /// A schema among the document's components.
    static func named(_ name: String, _ schema: Schema) -> Schema {
        var named = Schema(json: reference(name).json, using: [schema])
        named.definitions[name] = schema.json
        return named
    }

    /// A named schema from inside its own definition.
    static func reference(_ name: String) -> Schema { Schema(json: ["$ref": .string("#/components/schemas/\(name)")]) }

    static func all(_ parts: Schema...) -> Schema { Schema(json: ["allOf": .array(parts.map(\.json))], using: parts) }
    static func either(_ parts: Schema...) -> Schema {
        Schema(json: ["anyOf": .array(parts.map(\.json))], using: parts)
    }
    static func nullable(_ schema: Schema) -> Schema { .either(schema, .null) }
    static func choice(_ values: JSON...) -> Schema { Schema(json: ["enum": .array(values)]) }
    static func matching(_ pattern: String) -> Schema { Schema(json: ["type": "string", "pattern": .string(pattern)]) }
    static func list(_ element: Schema) -> Schema {
        Schema(json: ["type": "array", "items": element.json], using: [element])
    }

    static func list(_ element: Schema, _ least: Int, _ most: Int) -> Schema {
        Schema(
            json: ["type": "array", "items": element.json, "minItems": JSON(least), "maxItems": JSON(most)],
            using: [element])
    }

    /// An object with any keys.
    static func map(_ value: Schema) -> Schema {
        Schema(json: ["type": "object", "additionalProperties": value.json], using: [value])
    }

    static func string(_ least: Int, _ most: Int) -> Schema {
        Schema(json: ["type": "string", "minLength": JSON(least), "maxLength": JSON(most)])
    }

    static func range(_ least: Int, _ most: Int) -> Schema {
        Schema(json: ["type": "integer", "minimum": JSON(least), "maximum": JSON(most)])
    }

    static let null = Schema(json: ["type": "null"])
    static let bool = Schema(json: ["type": "boolean"])
    static let integer = Schema(json: ["type": "integer"])
    static let number = Schema(json: ["type": "number"])
    static let text = Schema(json: ["type": "string"])
    static let object = Schema(json: ["type": "object"])
    static let time = Schema(json: ["type": "string", "format": "date-time"])
    static let bytes = Schema(json: ["type": "string", "contentMediaType": "application/octet-stream"])
    static let id = named("Snowflake", .matching("^[0-9]{1,19}$"))
    static let permissions = named("Permissions", .matching("^[0-9]{1,20}$"))
    static let link = matching("^https?://.+")
    static let colour = range(0, 0xFF_FFFF)
    static let imageHash = named("ImageHash", .nullable(.matching("^(a_)?[0-9a-f]{32}$")))
    static let imageData = named("ImageData", .nullable(.matching("^data:image/[a-z]+;base64,")))
    static let error = named("Error", ["message": .text, "code": .integer, "errors?": .object])
    static let rateLimited = named("RateLimited", ["message": .text, "retry_after": .number, "global": .bool])
}
