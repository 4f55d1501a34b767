import FluxCommands
import FluxCore

extension JSONWriter {
    /// Writes an array of what `write` writes for each item, as a field if there is a key.
    mutating func list<Item>(
        _ name: StaticString? = nil, of items: some Sequence<Item>, _ write: (Item, inout Self) -> Void
    ) {
        if let name { key(name) }
        beginArray()
        for item in items { write(item, &self) }
        endArray()
    }

    mutating func object(_ fields: (inout Self) -> Void) {
        beginObject()
        fields(&self)
        endObject()
    }
}

extension CommandReply {
    static func object(_ fields: (inout JSONWriter) -> Void) -> Self { .ok { $0.object(fields) } }
}
