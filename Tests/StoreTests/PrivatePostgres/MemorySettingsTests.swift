import Testing

@testable import FluxStore

struct MemorySettingsTests {
    @Test(arguments: [(65_536, 30, "128MB"), (8_192, 500, "1000MB"), (8_192, 50_000, "2048MB"), (256, 30, "64MB")])
    func buffersFollowTheDataUpToAQuarterOfTheMemory(memory: Int, data: Int, buffers: String) {
        let settings = MemorySettings.settings(
            memory: memory << 20, data: data << 20, configuration: "shared_buffers = 128MB\t\t# min 128kB\n")
        #expect(settings["shared_buffers"] == buffers)
    }

    @Test func theOperatorsSettingsStand() {
        let settings = MemorySettings.settings(
            memory: 8 << 30, data: 0, configuration: "shared_buffers = 3GB\n#work_mem = 4MB\n Effective_Cache_Size 1GB")
        #expect(settings == ["work_mem": "8MB", "maintenance_work_mem": "256MB"])
    }

    @Test func theLimitOfAnyGroupAboveTheProcessCounts() {
        let files = MachineMemory.limitFiles(of: "4:memory:/\n1:cpu:/other\n0::/system.slice/flux.service\n")
        #expect(
            files == [
                "/sys/fs/cgroup/memory/memory.limit_in_bytes", "/sys/fs/cgroup/memory.max",
                "/sys/fs/cgroup/system.slice/memory.max", "/sys/fs/cgroup/system.slice/flux.service/memory.max",
            ])
    }
}
