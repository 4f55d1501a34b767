import COpenSSL
import NIOCore

/// A socket whose output the kernel encrypts. The channel writes plain bytes to it, and OpenSSL goes on reading.
final class KernelEncryption {
    /// How long a close waits for a slow reader.
    private static let timeout = TimeAmount.seconds(10)

    private let channel: any Channel
    private let socket: NIOBSDSocket.Handle
    private let records: SentRecords
    private var hasSentAlert = false

    /// Nil if the kernel cannot take over. While the channel still holds encrypted bytes, a later try may succeed.
    init?(takingOver connection: TLSConnection, on context: ChannelHandlerContext) {
        guard let records = connection.sentRecords, records.hasKey, connection.outputByteCount == 0,
            Self.isDrained(context),
            let key = connection.takeSendingKey(),
            let socket = try? context.pipeline.syncOperations.withUnsafeTransportIfAvailable(
                of: NIOBSDSocket.Handle.self, { $0 }),
            // The key has 32 bytes and the vector 12, as the function reads them.
            flux_kernel_tls_begin(socket, key.key, key.iv, key.record)
        else { return nil }
        (channel, self.socket, self.records) = (context.channel, socket, records)
    }

    /// Sends OpenSSL's alert, and closes.
    ///
    /// It waits for room first. A full socket may hold a record that was accepted but not yet given to TCP, and a close drops that.
    func close(
        _ context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?,
        by deadline: NIODeadline = .now() + timeout
    ) {
        // While the channel is active, the descriptor cannot belong to another connection.
        guard channel.isActive else {
            promise?.fail(ChannelError.alreadyClosed)
            return
        }
        guard let alert = records.alert, !hasSentAlert, .now() < deadline,
            mode == .output || Self.isDrained(context)
        else { return context.close(mode: mode, promise: promise) }
        hasSentAlert = Self.isDrained(context) && flux_kernel_tls_alert(socket, alert.level, alert.description)
        if hasSentAlert { return context.close(mode: mode, promise: promise) }
        context.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(50)) {
            self.close(context, mode: mode, promise: promise, by: deadline)
        }
    }

    static func isDrained(_ context: ChannelHandlerContext) -> Bool {
        (try? context.channel.syncOptions?.getOption(.bufferedWritableBytes)) == 0
    }
}
