/// The uncommitted changes of one plugin in one guild.
///
/// A handler's changes are accepted only together with the record that its work is done. So work that runs again has stored nothing.
///
/// After a rollback of Postgres the marks go back with the messages, so nothing more is missed, but a fetch may be
/// repeated. In a pause, timers and accepted direct messages wait.
struct WriteBuffer {
    /// Those of the running handler.
    var draft = PluginChanges()
    /// Those for the next commit.
    var accepted = PluginChanges()
    /// The last configuration whose CONFIGURE will not run again.
    var configured = ""
    var redactor = Redactor()
    private var completion = PluginChanges()
    private var committing = PluginChanges()
    private var handlerBytes = 0
    private var bytes = (draft: 0, accepted: 0, committing: 0)

    var isCommitted: Bool { accepted.isEmpty && committing.isEmpty }
    /// Whether the next handler has to wait for a commit.
    var isFull: Bool { bytes.accepted + bytes.committing > PluginLimits.writtenBytes / 4 && !isCommitted }
    /// An upper bound of the values and timers that it holds.
    var heldBytes: Int { bytes.draft + bytes.accepted + bytes.committing }

    subscript(key: ValueKey) -> StoredValue? { draft.values[key] ?? accepted.values[key] ?? committing.values[key] }

    mutating func begin(completion: PluginChanges) { (self.completion, handlerBytes) = (completion, 0) }

    /// Counts a change that is about to enter the draft.
    mutating func count(bytes more: Int) throws(CallFailure) {
        guard handlerBytes + more <= PluginLimits.writtenBytes else {
            throw CallFailure("a handler may store at most \(PluginLimits.writtenBytes >> 20) MiB")
        }
        handlerBytes += more
        bytes.draft += more
    }

    /// From the next commit on, the handler's work will not run again.
    mutating func accept() {
        configured = completion.configured ?? configured
        accepted.merge(completion)
        accepted.merge(draft)
        bytes.accepted += bytes.draft
        discard()
    }

    mutating func acceptIfChanged() { if !draft.isEmpty { accept() } }

    mutating func discard() { (draft, completion, bytes.draft) = (PluginChanges(), PluginChanges(), 0) }

    mutating func log(_ text: String, isError: Bool) {
        // Twice the length, so that a secret at the cut is still recognised.
        let safe = redactor.redact(
            String(String.UnicodeScalarView(text.unicodeScalars.prefix(2 * PluginLimits.logCharacters))))
        let scalars = safe.unicodeScalars.prefix(PluginLimits.logCharacters).filter { $0 != "\0" }
        accepted.append(.init(text: String(String.UnicodeScalarView(scalars)), isError: isError))
    }

    /// What to commit now. It includes the changes of a commit that has failed.
    mutating func beginCommit() -> PluginChanges {
        committing.merge(exchange(&accepted, with: PluginChanges()))
        bytes.committing += exchange(&bytes.accepted, with: 0)
        return committing
    }

    mutating func finishCommit() { (committing, bytes.committing) = (PluginChanges(), 0) }
}
