import CJemalloc
import FluxAPI
import NIOPosix

/// Gives freed memory back to the system.
///
/// By itself jemalloc returns memory only while a thread allocates, so a quiet node would stay as large as its worst minute made it.
enum FreedMemory {
    static let job = Job("memory.release", every: .seconds(30)) {
        // This control neither reads nor writes a value, so it takes no pointers.
        _ = try await NIOThreadPool.singleton.runIfActive {
            mallctl("arena.\(MALLCTL_ARENAS_ALL).purge", nil, nil, nil, 0)
        }
    }
}
