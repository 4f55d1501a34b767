import FluxCore
import FluxStore

/// The files of a channel that have lost their message and may still be stored. Only a download of one of them needs a query.
struct LeftFiles {
    /// Nil if they are too many, so that any file may be one.
    private var ids: Set<AttachmentID>?

    init(_ stored: [AttachmentID]) {
        ids = []
        insert(stored)
    }

    func mayContain(_ id: AttachmentID) -> Bool { ids?.contains(id) ?? true }

    mutating func note(_ transition: MessageTransition) {
        let rest = transition.message?.attachments.map(\.id) ?? []
        insert(transition.former.attachments.map(\.id).filter { !rest.contains($0) })
    }

    private mutating func insert(_ new: [AttachmentID]) {
        ids?.formUnion(new)
        if ids?.count ?? 0 >= Channels.leftFileLimit { ids = nil }
    }
}
