/// Why a handler did not run to its end.
package struct HandlerFailure: Error, Equatable {
    package enum Kind: Sendable {
        /// It raised an error.
        case error
        /// It used too much processor time or memory, or made too many calls.
        case limit
        /// It is not at fault: it was cancelled, or its worker was stopped, was killed or cannot start.
        case interrupted
    }

    package let kind: Kind
    /// Begins with the file and line if they are known: `main.lua:3: ...`.
    package let message: String

    package init(kind: Kind, message: String) {
        self.kind = kind
        self.message = message
    }
}

/// Why the node refuses a handler's call. It becomes a Lua error with the caller's file and line.
package struct CallFailure: Error, Equatable {
    package let message: String

    package init(_ message: String) { self.message = message }
}
