import Foundation

extension NodeConfiguration {
    /// The name for a node that has none yet: the configured one, or else the first label of the machine's name, in lower case.
    package var newNodeName: String {
        if let name { return name }
        let label = ProcessInfo.processInfo.hostName.lowercased().prefix { $0 != "." }
        return ConfigurationValueType<String>.nodeName.parse(.scalar(String(label))) ?? "node"
    }
}
