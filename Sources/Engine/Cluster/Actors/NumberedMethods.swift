import Distributed

/// A distributed func under a number of its own.
///
/// Swift names a func by its module and all its types, so a renamed or moved type would change what nodes say to each other.
struct NumberedMethod: Sendable {
    let number: UInt16
    let run: @Sendable (any KeyedActor, inout CallInvocationDecoder) async throws -> any WireCodable
}

/// The numbered funcs of a node's actors.
///
/// The funcs of an actor that registers no numbers go by Swift's names. The funcs 45 and 50 are also made as plain
/// calls with the same bytes (`FuncArgument`).
struct NumberedMethods {
    private var byActor: [ObjectIdentifier: [String: NumberedMethod]] = [:]
    private var byNumber: [UInt16: NumberedMethod] = [:]
    /// Spares each later call the demangling.
    private var bySwiftName: [String: NumberedMethod] = [:]

    mutating func add(_ method: NumberedMethod, named name: String, of actor: Any.Type) {
        precondition(byNumber[method.number] == nil, "func \(method.number) is registered twice")
        byActor[ObjectIdentifier(actor), default: [:]][name] = method
        byNumber[method.number] = method
    }

    /// The func that another node asks for.
    subscript(number: UInt16) -> NumberedMethod? { byNumber[number] }

    /// The func that this node calls; nil for an actor without numbers, whose funcs go by Swift's names.
    /// - Throws: `.unknownTarget` if only this func lacks a number, so that the first test of it fails.
    mutating func find(_ target: RemoteCallTarget, of actor: Any.Type) throws(CallError) -> NumberedMethod? {
        if let known = bySwiftName[target.identifier] { return known }
        guard let methods = byActor[ObjectIdentifier(actor)] else { return nil }
        // The description reads `Module.Actor.name(label:)`.
        let name = target.description.prefix { $0 != "(" }.split(separator: ".").last ?? ""
        guard let method = methods[String(name)] else { throw .unknownTarget }
        bySwiftName[target.identifier] = method
        return method
    }
}
