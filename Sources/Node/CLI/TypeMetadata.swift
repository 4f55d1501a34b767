import NIOHTTP1

/// Avoids a race in Swift's runtime on Linux, seen in 6.3.
///
/// If one thread checks a generic class's conformance while another completes that class's metadata, the runtime follows the class's
/// null superclass and crashes. Two first connections do that with `ByteToMessageHandler<HTTPDecoder<…>>`, as when clients return
/// to a restarted node. Any generic class that is the constrained argument of another generic type belongs here.
enum TypeMetadata {
    /// Call it before other threads start.
    static func complete() {
        withExtendedLifetime((HTTPRequestDecoder(), HTTPResponseDecoder())) {}
    }
}
