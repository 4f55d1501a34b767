/// Keeps an optional value on the heap, so that it takes one word while it is nil.
///
/// It is for large fields that are mostly nil, in objects that every session has. Each change allocates.
@propertyWrapper package enum Boxed<Value> {
    case empty
    indirect case filled(Value)

    package init(wrappedValue: Value?) { self = wrappedValue.map(Self.filled) ?? .empty }

    package var wrappedValue: Value? {
        get { if case .filled(let value) = self { value } else { nil } }
        set { self = Self(wrappedValue: newValue) }
    }
}

extension Boxed: Sendable where Value: Sendable {}
