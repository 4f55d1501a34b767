/// A list of deferred work, in order of arrival.
///
/// Doing one thing may lead back here before it is done: inside a write NIO reads, closes and fails promises, and what
/// that starts adds to the list. So all things are taken out before the first is done, and nobody holds the list
/// meanwhile; what is added by then is for the next time. It is a class because a struct could be held by an `inout`.
///
/// For one loop: no thread but the loop's may touch it.
public final class DueList<Element> {
    @usableFromInline var waiting: [Element] = []
    /// Storage that the last time left, so that a busy loop allocates none.
    @usableFromInline var spare: [Element] = []

    /// An empty list.
    @inlinable
    public init() {}

    /// Whether nothing is to be done.
    @inlinable
    public var isEmpty: Bool { waiting.isEmpty }

    /// Adds a thing at the end.
    @inlinable
    public func append(_ element: Element) { waiting.append(element) }

    /// Takes out all that is there now, and does the work with each.
    @inlinable
    public func takeAll(_ work: (Element) -> Void) {
        guard !waiting.isEmpty else { return }
        var due: [Element] = []
        swap(&due, &spare)
        swap(&due, &waiting)
        for element in due { work(element) }
        due.removeAll(keepingCapacity: true)
        spare = due
    }
}
