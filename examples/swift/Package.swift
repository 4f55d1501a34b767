// swift-tools-version:6.2
import PackageDescription

// In your own package, write the address and the version in place.
let repository = Context.environment["FLUX_REPOSITORY"] ?? "https://example.org/flux.git"

let package = Package(
    name: "examples",
    platforms: [.macOS(.v15)],
    dependencies: [
        .package(url: repository, from: "0.1.0"),
        .package(url: "https://github.com/apple/swift-nio.git", from: "2.101.0"),
    ],
    targets: [
        .executableTarget(name: "PingBot", dependencies: [.product(name: "FluxClient", package: "flux")]),
        .executableTarget(
            name: "Counters",
            dependencies: [
                .product(name: "FluxCluster", package: "flux"), .product(name: "NIOPosix", package: "swift-nio"),
            ]),
    ]
)
