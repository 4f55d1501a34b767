import FluxAPI
import FluxGateway

/// The client port gives the API's frequent requests to it directly.
extension LoopExchange: LoopRequest {}
