// swift-tools-version:6.2
import PackageDescription

/// Settings of every Swift target of ours: Swift 6 language mode, explicit existentials.
let strict: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
]

let nioCore: Target.Dependency = .product(name: "NIOCore", package: "swift-nio")
let nioPosix: Target.Dependency = .product(name: "NIOPosix", package: "swift-nio")
let nioEmbedded: Target.Dependency = .product(name: "NIOEmbedded", package: "swift-nio")
let nioHTTP1: Target.Dependency = .product(name: "NIOHTTP1", package: "swift-nio")
let concurrencyHelpers: Target.Dependency = .product(name: "NIOConcurrencyHelpers", package: "swift-nio")
let deque: Target.Dependency = .product(name: "DequeModule", package: "swift-collections")
let orderedCollections: Target.Dependency = .product(name: "OrderedCollections", package: "swift-collections")
let logging: Target.Dependency = .product(name: "Logging", package: "swift-log")
let metrics: Target.Dependency = .product(name: "Metrics", package: "swift-metrics")
let hummingbird: Target.Dependency = .product(name: "Hummingbird", package: "hummingbird")
let lifecycle: Target.Dependency = .product(name: "ServiceLifecycle", package: "swift-service-lifecycle")

/// What Hummingbird brings in. We name these only to bound their versions, and SwiftPM warns of a package that no target uses.
let indirect: [Target.Dependency] = [
    .product(name: "AsyncAlgorithms", package: "swift-async-algorithms"),
    .product(name: "Atomics", package: "swift-atomics"),
    .product(name: "Tracing", package: "swift-distributed-tracing"),
    .product(name: "ServiceContextModule", package: "swift-service-context"),
    .product(name: "SystemPackage", package: "swift-system"),
]

/// A package on GitHub, in the version that Flux was tested with or a later patch of it.
func tested(_ name: String, _ version: Version, traits: Set<Package.Dependency.Trait> = [.defaults])
    -> Package.Dependency
{
    .package(url: "https://github.com/\(name).git", .upToNextMinor(from: version), traits: traits)
}

let package = Package(
    name: "flux",
    products: [
        .executable(name: "flux", targets: ["flux"]),
        .executable(name: "flux-bench", targets: ["flux-bench"]),
        .library(name: "FluxCluster", targets: ["FluxCluster", "FluxCore", "FluxSecurity"]),
        .library(name: "FluxClient", targets: ["FluxClient", "FluxCore"]),
    ],
    dependencies: [
        tested("apple/swift-nio", "2.101.2"),
        tested("apple/swift-nio-extras", "1.35.2"),
        tested("apple/swift-http-types", "1.8.0"),
        tested("apple/swift-collections", "1.6.0"),
        tested("apple/swift-log", "1.16.2"),
        tested("apple/swift-metrics", "2.13.0"),
        tested("apple/swift-argument-parser", "1.8.2"),
        tested("swift-server/swift-service-lifecycle", "2.13.0"),
        tested("hummingbird-project/hummingbird", "2.28.1", traits: ["FullFoundation"]),
        tested("HdrHistogram/hdrhistogram-swift", "0.2.0"),
        tested("jpsim/Yams", "6.2.2"),
        tested("apple/swift-async-algorithms", "1.1.4"),
        tested("apple/swift-atomics", "1.3.0"),
        tested("apple/swift-distributed-tracing", "1.7.3"),
        tested("apple/swift-numerics", "1.1.1"),
        tested("apple/swift-service-context", "1.5.1"),
        tested("apple/swift-system", "1.8.1"),
    ],
    targets: [
        // System libraries, each with one job: libpq speaks to Postgres, OpenSSL does TLS, signatures and digests,
        // libargon2 hashes passwords, libnghttp2 speaks HTTP/2, zlib and libzstd compress gateway streams.
        .systemLibrary(
            name: "CPostgres", path: "Sources/C/CPostgres", pkgConfig: "libpq", providers: [.apt(["libpq-dev"])]),
        .systemLibrary(
            name: "COpenSSL", path: "Sources/C/COpenSSL", pkgConfig: "openssl", providers: [.apt(["libssl-dev"])]),
        .systemLibrary(
            name: "CArgon2", path: "Sources/C/CArgon2", pkgConfig: "libargon2", providers: [.apt(["libargon2-dev"])]),
        .systemLibrary(
            name: "CNghttp2", path: "Sources/C/CNghttp2", pkgConfig: "libnghttp2", providers: [.apt(["libnghttp2-dev"])]
        ),
        .systemLibrary(
            name: "CZstd", path: "Sources/C/CZstd", pkgConfig: "libzstd", providers: [.apt(["libzstd-dev"])]),
        .systemLibrary(name: "CZlib", path: "Sources/C/CZlib", pkgConfig: "zlib", providers: [.apt(["zlib1g-dev"])]),

        // libcurl makes the outgoing requests and sends the mail. It must be the build that uses OpenSSL.
        .systemLibrary(
            name: "CCurl", path: "Sources/C/CCurl", pkgConfig: "libcurl", providers: [.apt(["libcurl4-openssl-dev"])]),

        // Brotli unpacks the pages that sites send in it.
        .systemLibrary(
            name: "CBrotli", path: "Sources/C/CBrotli", pkgConfig: "libbrotlidec", providers: [.apt(["libbrotli-dev"])]),

        // libarchive reads the archives of imports and plugins.
        .systemLibrary(
            name: "CArchive", path: "Sources/C/CArchive", pkgConfig: "libarchive", providers: [.apt(["libarchive-dev"])]
        ),

        // zxcvbn-c estimates how easily a password is guessed. It has no file for pkg-config.
        .systemLibrary(name: "CZxcvbn", path: "Sources/C/CZxcvbn", providers: [.apt(["libzxcvbn-dev"])]),

        // SRTP encrypts voice and video.
        .systemLibrary(
            name: "CSRTP", path: "Sources/C/CSRTP", pkgConfig: "libsrtp2", providers: [.apt(["libsrtp2-dev"])]),

        // jemalloc replaces the C library's allocator, which is slow for a loop that frees thousands of objects in a turn.
        .systemLibrary(
            name: "CJemalloc", path: "Sources/C/CJemalloc", pkgConfig: "jemalloc",
            providers: [.apt(["libjemalloc-dev"])]),

        // libxml2 parses the pages of link previews. CHTML holds its callbacks and its time limit.
        .systemLibrary(
            name: "CXML", path: "Sources/C/CXML", pkgConfig: "libxml-2.0", providers: [.apt(["libxml2-dev"])]),
        .target(name: "CHTML", dependencies: ["CXML"], path: "Sources/C/CHTML"),

        // The crash reporter. It is C because it runs in a signal handler, where Swift's runtime may not.
        .target(name: "CCrash", path: "Sources/C/CCrash"),

        // Starts and confines the two kinds of worker below.
        .target(name: "CWorkerProcess", path: "Sources/C/CWorkerProcess"),

        // The process that converts pictures with libvips. It is C because it forks, which Swift's runtime does not survive.
        .target(name: "CImageWorker", dependencies: ["CWorkerProcess"], path: "Sources/C/CImageWorker"),

        // The process that runs plugins. It is C because Lua's errors jump over stack frames.
        .systemLibrary(name: "CLua", path: "Sources/C/CLua", pkgConfig: "lua5.4", providers: [.apt(["liblua5.4-dev"])]),
        .target(
            name: "CPluginWorker", dependencies: ["CLua", "COpenSSL", "CXML", "CWorkerProcess"],
            path: "Sources/C/CPluginWorker",
            exclude: ["prelude.lua"]),

        // The folders of `plugins`, and the Lua files of `flux plugin`.
        .target(name: "CPluginFiles", path: "Sources/C/CPluginFiles"),

        // Runs the program of `flux bot run`. It is C because it forks and has a signal handler.
        .target(name: "CChild", path: "Sources/C/CChild"),

        // Finds the user of a local connection to the admin port. It is C because Glibc lacks the kernel's headers.
        .target(name: "CSocketOwner", path: "Sources/C/CSocketOwner"),

        // Three text files, the default avatars and the demo's pictures. SwiftPM's `.embedInCode` is slow to compile.
        .target(name: "CEmbedded", path: "Sources/C/CEmbedded", exclude: ["pictures"]),

        .plugin(
            name: "EmbedMigrations", capability: .buildTool(), path: "Sources/Build",
            exclude: ["embed-migrations", "Commit"]),
        .plugin(name: "EmbedCommit", capability: .buildTool(), path: "Sources/Build/Commit", exclude: ["embed-commit"]),

        // The engine.
        .target(name: "FluxCore", dependencies: [], path: "Sources/Engine/Core", swiftSettings: strict),
        .target(
            name: "FluxPictures", dependencies: ["CImageWorker", concurrencyHelpers], path: "Sources/Engine/Pictures",
            swiftSettings: strict),
        .target(
            name: "FluxSecurity",
            dependencies: ["FluxCore", "COpenSSL", "CArgon2", nioCore, concurrencyHelpers],
            path: "Sources/Engine/Security", swiftSettings: strict),
        .target(
            name: "FluxMedia",
            dependencies: [
                "FluxCore", "FluxSecurity", "CSRTP", "CZlib", nioCore, nioPosix, concurrencyHelpers, metrics,
            ],
            path: "Sources/Engine/Media", swiftSettings: strict),
        .target(
            name: "FluxCluster",
            dependencies: [
                "FluxCore", "FluxSecurity", nioCore, nioPosix, concurrencyHelpers, deque, orderedCollections, logging,
                metrics,
            ],
            path: "Sources/Engine/Cluster", swiftSettings: strict),
        .target(
            name: "FluxStore",
            dependencies: [
                "FluxCore", "CPostgres", "CZstd", concurrencyHelpers, deque, orderedCollections,
                .product(name: "HeapModule", package: "swift-collections"), logging, metrics,
            ],
            path: "Sources/Engine/Store", swiftSettings: strict, plugins: ["EmbedMigrations"]),
        .target(
            name: "FluxOutgoing",
            dependencies: [
                "FluxCore", "FluxSecurity", "CBrotli", "CCurl", "CZlib", "CZstd", nioCore, nioPosix, nioHTTP1,
                concurrencyHelpers, logging,
            ],
            path: "Sources/Engine/Outgoing", swiftSettings: strict),
        .target(
            name: "FluxFiles",
            dependencies: [
                "FluxCore", "FluxPictures", "FluxSecurity", "FluxStore", "FluxOutgoing", nioCore, nioPosix, nioHTTP1,
                concurrencyHelpers, logging,
            ],
            path: "Sources/Engine/Files", swiftSettings: strict),
        // Virtual time, a network and nodes that fail on purpose, around the state machines that run in production. For
        // tests and for `flux-bench sim`; nothing of the node uses it.
        .target(
            name: "FluxSimulation",
            dependencies: ["FluxCore", "FluxCluster", "FluxCommands", "FluxStore", "FluxRealtime", deque],
            path: "Sources/Engine/Simulation", swiftSettings: strict),
        .target(
            name: "FluxCommands", dependencies: ["FluxCore", "FluxCluster", concurrencyHelpers, logging],
            path: "Sources/Engine/Commands", swiftSettings: strict),
        .target(
            name: "FluxRealtime",
            dependencies: [
                "FluxCore", "FluxCluster", "FluxCommands", "FluxStore", nioCore, concurrencyHelpers, deque,
                orderedCollections, logging,
                metrics,
            ],
            path: "Sources/Engine/Realtime", swiftSettings: strict),

        // The node.
        .target(
            name: "FluxGateway",
            dependencies: [
                "FluxCore", "FluxSecurity", "FluxCluster", "FluxRealtime", "CNghttp2", "CZlib", "CZstd", nioCore,
                nioPosix, nioHTTP1,
                concurrencyHelpers, deque, logging, metrics,
                .product(name: "HummingbirdCore", package: "hummingbird"),
                .product(name: "NIOHTTPTypes", package: "swift-nio-extras"),
                .product(name: "NIOHTTPTypesHTTP1", package: "swift-nio-extras"),
                .product(name: "HTTPTypes", package: "swift-http-types"),
            ],
            path: "Sources/Node/Gateway", swiftSettings: strict),
        .target(
            name: "FluxAPI",
            dependencies: [
                "CEmbedded", "CHTML", "CZlib", "FluxCore", "FluxPictures", "FluxSecurity", "FluxStore", "FluxOutgoing",
                "FluxFiles", "FluxCommands", "CZxcvbn", hummingbird, nioCore, concurrencyHelpers, logging, metrics,
                .product(name: "HummingbirdCore", package: "hummingbird"),
                .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOHTTPTypes", package: "swift-nio-extras"),
                .product(name: "NIOPosix", package: "swift-nio"),
            ],
            path: "Sources/Node/API", exclude: ["Features/Previews/Resources"], swiftSettings: strict),
        .target(
            name: "FluxConfiguration",
            dependencies: [
                "FluxCore", "FluxSecurity", "FluxCluster", "FluxStore", "FluxCommands", "FluxOutgoing", "FluxFiles",
                "FluxAPI", nioCore, nioPosix, concurrencyHelpers, logging,
                .product(name: "Yams", package: "Yams"),
            ],
            path: "Sources/Node/Configuration", swiftSettings: strict),
        .target(
            name: "FluxData",
            dependencies: [
                "CArchive", "CEmbedded", "FluxCore", "FluxSecurity", "FluxStore", "FluxCommands", "FluxClient",
                "FluxOutgoing", "FluxFiles", "FluxAPI", "FluxConfiguration", nioCore, nioPosix, concurrencyHelpers,
                logging,
            ],
            path: "Sources/Node/Data", exclude: ["Slack/Resources"], swiftSettings: strict),
        .target(
            name: "FluxPlugins",
            dependencies: [
                "CArchive", "CZlib", "CPluginFiles", "CPluginWorker", "FluxCore", "FluxSecurity", "FluxCluster",
                "FluxStore", "FluxCommands",
                "FluxRealtime", "FluxOutgoing", "FluxAPI", hummingbird, nioCore, nioPosix, nioHTTP1, concurrencyHelpers,
                deque, logging, metrics,
                .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "Yams", package: "Yams"),
            ],
            path: "Sources/Node/Plugins", swiftSettings: strict),
        .target(
            name: "FluxRuntime",
            dependencies: [
                "CCrash", "CJemalloc", "FluxCore", "FluxSecurity", "FluxCluster", "FluxStore", "FluxCommands",
                "FluxRealtime", "FluxMedia", "FluxGateway", "FluxOutgoing", "FluxFiles", "FluxAPI", "FluxConfiguration",
                "FluxData", hummingbird, "FluxPlugins", lifecycle, nioCore, nioPosix, nioHTTP1, concurrencyHelpers,
                deque, logging, metrics, "CSocketOwner",
                .product(name: "HTTPTypes", package: "swift-http-types"),
            ],
            path: "Sources/Node/Runtime", swiftSettings: strict),
        .target(
            name: "FluxBotRun",
            dependencies: [
                "CChild", "CEmbedded", "FluxCore", "FluxSecurity", "FluxOutgoing", nioCore, nioPosix, nioHTTP1,
                concurrencyHelpers,
            ],
            path: "Sources/Node/BotRun", exclude: ["Preload"], swiftSettings: strict),
        .target(
            name: "FluxCLI",
            dependencies: [
                "FluxCore", "FluxPictures", "FluxSecurity", "FluxStore", "FluxMedia", "FluxOutgoing", "FluxFiles",
                "FluxAPI", "FluxPlugins", "FluxConfiguration", "FluxData", "FluxRuntime", "FluxBotRun", "FluxClient",
                nioCore, nioPosix, nioHTTP1, logging, concurrencyHelpers, metrics,
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
            ],
            path: "Sources/Node/CLI", swiftSettings: strict),
        .executableTarget(
            name: "flux", dependencies: ["COpenSSL", "FluxCLI"] + indirect, path: "Sources/Node/Main",
            swiftSettings: strict, plugins: ["EmbedCommit"]),
        .executableTarget(
            name: "flux-bench",
            dependencies: [
                "FluxCore", "FluxSecurity", "FluxSimulation", "FluxStore", "CJemalloc", "CZlib", hummingbird, logging,
                nioCore,
                nioPosix, nioHTTP1, concurrencyHelpers,
                deque,
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "Histogram", package: "hdrhistogram-swift"),
                .product(name: "Numerics", package: "swift-numerics"),
            ],
            path: "Sources/Bench", swiftSettings: strict),

        // A client of the gateway, for other programs.
        .target(
            name: "FluxClient",
            dependencies: [
                "FluxCore", "FluxSecurity", nioCore, nioPosix, nioHTTP1,
                .product(name: "NIOWebSocket", package: "swift-nio"),
            ],
            path: "Sources/Engine/Client", swiftSettings: strict),

        // Tests, one folder per target.
        .target(
            name: "FluxTestSupport", dependencies: ["FluxCore", "FluxStore", logging], path: "Tests/Support",
            swiftSettings: strict),
        .target(name: "FluxFuzzing", dependencies: ["FluxCore"], path: "Tests/Fuzzing", swiftSettings: strict),
        .target(
            name: "FluxTestWebSocket", dependencies: ["CZlib", nioCore], path: "Tests/WebSocket", swiftSettings: strict),
        .testTarget(
            name: "CoreTests", dependencies: ["FluxCore", "FluxFuzzing"], path: "Tests/CoreTests", swiftSettings: strict
        ),
        .testTarget(
            name: "PicturesTests", dependencies: ["FluxPictures", "FluxFuzzing", "CZlib"], path: "Tests/PicturesTests",
            swiftSettings: strict),
        .testTarget(
            name: "SecurityTests", dependencies: ["FluxSecurity", "FluxFuzzing", nioCore, nioPosix, nioEmbedded],
            path: "Tests/SecurityTests", swiftSettings: strict),
        .testTarget(
            name: "MediaTests", dependencies: ["FluxMedia", "FluxCore", "FluxSecurity", "FluxFuzzing", nioCore],
            path: "Tests/MediaTests", swiftSettings: strict),
        .testTarget(
            name: "ClusterTests",
            dependencies: [
                "FluxCluster", "FluxCore", "FluxSecurity", "FluxSimulation", "FluxFuzzing", nioCore, nioPosix,
                nioEmbedded,
                concurrencyHelpers,
            ],
            path: "Tests/ClusterTests", swiftSettings: strict),
        .testTarget(
            name: "SimulationTests", dependencies: ["FluxSimulation", "FluxCore", "FluxFuzzing"],
            path: "Tests/SimulationTests", swiftSettings: strict),
        .testTarget(
            name: "StoreTests",
            dependencies: ["FluxStore", "FluxCore", "FluxTestSupport", "FluxFuzzing", logging, metrics],
            path: "Tests/StoreTests", swiftSettings: strict),
        .testTarget(
            name: "RealtimeTests",
            dependencies: [
                "FluxRealtime", "FluxCore", "FluxSecurity", "FluxCluster", "FluxStore", "FluxTestSupport",
                "FluxFuzzing",
                nioCore, nioPosix, nioEmbedded, concurrencyHelpers, logging,
            ],
            path: "Tests/RealtimeTests", exclude: ["Fuzz/wire.txt"], swiftSettings: strict),
        .testTarget(
            name: "GatewayTests",
            dependencies: [
                "FluxGateway", "FluxCore", "FluxCluster", "FluxRealtime", "FluxSecurity", "FluxFuzzing",
                "FluxTestSupport", "FluxTestWebSocket", hummingbird, lifecycle, nioCore, nioPosix, nioEmbedded,
                nioHTTP1, logging,
            ],
            path: "Tests/GatewayTests", swiftSettings: strict),
        .testTarget(
            name: "APITests",
            dependencies: [
                "FluxOutgoing", "FluxFiles", "FluxAPI", "FluxCore", "FluxPictures", "FluxSecurity", "FluxStore",
                "FluxCommands", "FluxFuzzing", hummingbird, nioCore, nioPosix, nioHTTP1, concurrencyHelpers, logging,
                .product(name: "HummingbirdCore", package: "hummingbird"),
                .product(name: "HTTPTypes", package: "swift-http-types"),
            ],
            path: "Tests/APITests", swiftSettings: strict),
        .testTarget(
            name: "AccountTests",
            dependencies: [
                "FluxOutgoing", "FluxFiles", "FluxAPI", "FluxCore", "FluxSecurity", "FluxStore", "FluxCommands",
                "FluxTestSupport", hummingbird, nioCore, concurrencyHelpers, logging,
                .product(name: "HTTPTypes", package: "swift-http-types"),
            ],
            path: "Tests/AccountTests", swiftSettings: strict),
        .testTarget(
            name: "NodeTests",
            dependencies: [
                "FluxConfiguration", "FluxData", "FluxRuntime", "FluxCLI", "FluxBotRun", "FluxOutgoing", "FluxFiles",
                "FluxAPI", "CCrash", "CEmbedded", "FluxCore", "FluxSecurity", "FluxCluster", "FluxStore",
                "FluxTestSupport", "FluxFuzzing", lifecycle, logging, nioCore, nioPosix,
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
            ],
            path: "Tests/NodeTests", swiftSettings: strict),
        .testTarget(
            name: "PluginsTests", dependencies: ["FluxPlugins", "FluxCore", "FluxCluster", "FluxFuzzing"],
            path: "Tests/PluginsTests",
            swiftSettings: strict),
        .testTarget(
            name: "ClientTests", dependencies: ["FluxClient", "FluxCore"], path: "Tests/ClientTests",
            swiftSettings: strict),
        .testTarget(
            name: "BenchTests", dependencies: ["flux-bench", "FluxCore", "FluxFuzzing", nioCore, nioPosix],
            path: "Tests/BenchTests", swiftSettings: strict),
        .testTarget(
            name: "SystemTests",
            dependencies: [
                "FluxCore", "FluxCluster", "FluxFuzzing", "FluxTestSupport", "FluxTestWebSocket", nioCore, nioPosix,
                nioHTTP1, concurrencyHelpers,
                .target(name: "flux"),
                .target(name: "flux-bench"),
            ],
            path: "Tests/System", exclude: ["python"], swiftSettings: strict),
    ]
)

// SwiftPM links all test targets into one program. FLUX_TEST_TARGETS="CoreTests StoreTests" leaves the others out.
// "StoreTests/Lane" compiles only that folder of a target, and its helpers in Support.
if let wanted = Context.environment["FLUX_TEST_TARGETS"]?.split(separator: " ").map({ $0.split(separator: "/") }) {
    package.targets.removeAll { target in target.isTest && !wanted.contains { $0[0] == target.name } }
    for path in wanted where path.count == 2 {
        package.targets.first { $0.name == path[0] }?.sources = [String(path[1]), "Support"]
    }
}
