import FluxCore

/// A JSON Schema (2020-12). A dictionary literal is an object, in which a key that ends in `?` may be absent. Other keys are always allowed.
package struct Schema: Sendable, ExpressibleByDictionaryLiteral {
    let json: JSON
    /// The named schemas that it refers to, at any depth.
    private(set) var definitions: [String: JSON] = [:]

    init(json: JSON, using parts: [Schema] = []) {
        self.json = json
        for part in parts { definitions.merge(part.definitions) { first, _ in first } }
    }

    @inline(never)  // It has hundreds of callers, and each runs once.
    package init(dictionaryLiteral fields: (String, Schema)...) {
        var properties = JSONObject()
        for (key, schema) in fields { properties[key.hasSuffix("?") ? String(key.dropLast()) : key] = schema.json }
        let required = fields.map(\.0).filter { !$0.hasSuffix("?") }.map(JSON.string)
        self.init(
            json: ["type": "object", "properties": .object(properties), "required": .array(required)],
            using: fields.map(\.1))
    }

    /// A schema among the document's components.
    package static func named(_ name: String, _ schema: Schema) -> Schema {
        var named = Schema(json: reference(name).json, using: [schema])
        named.definitions[name] = schema.json
        return named
    }

    /// A named schema from inside its own definition.
    package static func reference(_ name: String) -> Schema {
        Schema(json: ["$ref": .string("#/components/schemas/\(name)")])
    }

    package static func all(_ parts: Schema...) -> Schema {
        Schema(json: ["allOf": .array(parts.map(\.json))], using: parts)
    }
    package static func either(_ parts: Schema...) -> Schema {
        Schema(json: ["anyOf": .array(parts.map(\.json))], using: parts)
    }
    package static func nullable(_ schema: Schema) -> Schema { .either(schema, .null) }
    package static func choice(_ values: JSON...) -> Schema { Schema(json: ["enum": .array(values)]) }
    package static func matching(_ pattern: String) -> Schema {
        Schema(json: ["type": "string", "pattern": .string(pattern)])
    }
    package static func list(_ element: Schema) -> Schema {
        Schema(json: ["type": "array", "items": element.json], using: [element])
    }

    package static func list(_ element: Schema, _ least: Int, _ most: Int) -> Schema {
        Schema(
            json: ["type": "array", "items": element.json, "minItems": JSON(least), "maxItems": JSON(most)],
            using: [element])
    }

    /// An object with any keys.
    package static func map(_ value: Schema) -> Schema {
        Schema(json: ["type": "object", "additionalProperties": value.json], using: [value])
    }

    package static func string(_ least: Int, _ most: Int) -> Schema {
        Schema(json: ["type": "string", "minLength": JSON(least), "maxLength": JSON(most)])
    }

    package static func range(_ least: Int, _ most: Int) -> Schema {
        Schema(json: ["type": "integer", "minimum": JSON(least), "maximum": JSON(most)])
    }

    package static let null = Schema(json: ["type": "null"])
    package static let bool = Schema(json: ["type": "boolean"])
    package static let integer = Schema(json: ["type": "integer"])
    package static let number = Schema(json: ["type": "number"])
    package static let text = Schema(json: ["type": "string"])
    package static let object = Schema(json: ["type": "object"])
    package static let time = Schema(json: ["type": "string", "format": "date-time"])
    package static let bytes = Schema(json: ["type": "string", "contentMediaType": "application/octet-stream"])
    package static let id = named("Snowflake", .matching("^[0-9]{1,19}$"))
    package static let permissions = named("Permissions", .matching("^[0-9]{1,20}$"))
    package static let link = matching("^https?://.+")
    package static let colour = range(0, 0xFF_FFFF)
    package static let imageHash = named("ImageHash", .nullable(.matching("^(a_)?[0-9a-f]{32}$")))
    package static let imageData = named("ImageData", .nullable(.matching("^data:image/[a-z]+;base64,")))
    package static let error = named("Error", ["message": .text, "code": .integer, "errors?": .object])
    package static let rateLimited = named("RateLimited", ["message": .text, "retry_after": .number, "global": .bool])
}
