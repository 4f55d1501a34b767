/// The only argument of a distributed func, in its wire form. An `ActorCall` with the func's number and this argument is the same
/// call to other nodes, also to those that know only the func.
package struct FuncArgument<Value: Repeatable>: Repeatable {
    package let value: Value

    package init(_ value: Value) { self.value = value }

    package var isRepeatable: Bool { value.isRepeatable }

    package func encode(to writer: inout WireWriter) { writer.record { value.encode(to: &$0) } }

    package init(from reader: inout WireReader) throws(WireError) {
        value = try reader.record { reader throws(WireError) in try Value(from: &reader) }
    }
}
