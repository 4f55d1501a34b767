import CMalloc
import NIOPosix

/// Gives freed memory back to the system.
///
/// By itself glibc returns only the end of each heap, so a node would stay as large as its worst minute made it.
enum FreedMemory {
    private static let interval = Duration.seconds(30)

    /// Runs until the task is cancelled.
    static func keepReturning() async {
        #if canImport(Glibc)
            while (try? await Task.sleep(for: interval)) != nil {
                _ = try? await NIOThreadPool.singleton.runIfActive { malloc_trim(0) }
            }
        #endif
    }
}
