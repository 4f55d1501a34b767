import FluxCore

/// A reply that its caller reads, instead of passing it on. It travels as JSON, and a missing key is an error, never a default.
public protocol TypedReply: Sendable, Equatable {
    init(json: JSON) throws(MalformedReply)
}

/// A reply lacks a key, or has a value of another type there.
public struct MalformedReply: Error, Equatable {
    /// Empty if the whole body is wrong.
    public let key: String
}

extension TypedReply {
    public init(_ reply: CommandReply) throws(MalformedReply) {
        guard let json = try? JSON.parse(reply.body) else { throw MalformedReply(key: "") }
        try self.init(json: json)
    }
}

extension JSON {
    /// This value as `read` converts it.
    func required<Value>(_ read: (JSON) -> Value?) throws(MalformedReply) -> Value {
        guard let value = read(self) else { throw MalformedReply(key: "") }
        return value
    }

    /// A member as `read` converts it.
    func required<Value>(_ key: String, _ read: (JSON) -> Value?) throws(MalformedReply) -> Value {
        guard let value = self[key].flatMap(read) else { throw MalformedReply(key: key) }
        return value
    }

    /// A member that must be there, but may be null.
    func nullable<Value>(_ key: String, _ read: (JSON) -> Value?) throws(MalformedReply) -> Value? {
        if self[key]?.isNull == true { return nil }
        return try required(key, read) as Value
    }
}
