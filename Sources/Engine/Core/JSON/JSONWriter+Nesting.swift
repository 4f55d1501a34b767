/// Arrays, objects and whole documents whose content a closure writes, so that nothing stays open.
extension JSONWriter {
    /// The bytes that `write` writes.
    @inlinable
    package static func encode(_ write: (inout Self) -> Void) -> [UInt8] {
        var writer = JSONWriter()
        write(&writer)
        return writer.bytes
    }

    /// Writes an array of what `write` writes for each item, as a field if there is a key.
    @inlinable
    package mutating func list<Item>(
        _ name: StaticString? = nil, of items: some Sequence<Item>, _ write: (Item, inout Self) -> Void
    ) {
        if let name { key(name) }
        beginArray()
        for item in items { write(item, &self) }
        endArray()
    }

    /// Writes an array with an object for each item, as a field if there is a key.
    @inlinable
    package mutating func objects<Item>(
        _ name: StaticString? = nil, of items: some Sequence<Item>, _ fields: (Item, inout Self) -> Void
    ) {
        list(name, of: items) { item, writer in writer.object { fields(item, &$0) } }
    }

    @inlinable
    package mutating func object(_ fields: (inout Self) -> Void) {
        beginObject()
        fields(&self)
        endObject()
    }
}
