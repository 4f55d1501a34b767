import FluxCore
import Synchronization

/// Whether a command was sent again although an earlier try of it may have been carried out.
final class CommandRetries: Sendable {
    private let mark = Atomic<Bool>(false)

    var isRepeat: Bool { mark.load(ordering: .acquiring) }

    /// What the caller is told. That the last try stored nothing says nothing of the ones before.
    func refusal(for error: APIError) -> APIError { error == .notCommitted && isRepeat ? .serviceUnavailable : error }

    /// It is sent again.
    @Sendable func repeated() { mark.store(true, ordering: .releasing) }
}
