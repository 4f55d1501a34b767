import FluxCore
import FluxStore

extension Realtime {
    /// Writes stored messages as their channels would, without asking those. The caller checks who may read them.
    package func render(_ messages: [Message], with details: MessageDetails) async throws(APIError) -> [[UInt8]] {
        try await services.renderer.render(messages, with: details)
    }
}
