import CJemalloc
import NIOPosix

/// Gives freed memory back to the system.
///
/// By itself jemalloc returns memory only while a thread allocates, so a quiet node would stay as large as its worst minute made it.
enum FreedMemory {
    private static let interval = Duration.seconds(30)

    /// Runs until the task is cancelled.
    static func keepReturning() async {
        while (try? await Task.sleep(for: interval)) != nil {
            // This control neither reads nor writes a value, so it takes no pointers.
            _ = try? await NIOThreadPool.singleton.runIfActive {
                mallctl("arena.\(MALLCTL_ARENAS_ALL).purge", nil, nil, nil, 0)
            }
        }
    }
}
