package io.drover.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.GuestSpecs;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.SendOptions;
import io.drover.hypervisor.SendRecord;
import io.drover.local.guest.GuestDisk;
import io.drover.local.guest.GuestImage;
import io.drover.local.guest.SerialLog;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.files.Testimony;
import io.drover.qemu.guests.QemuProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** QEMU hosts in one folder, for tests with one counting guest. */
public final class QemuHosts implements AutoCloseable {
    public static final VmId VM = new VmId("vm");
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path folder;
    private final Map<String, QemuHypervisor> hosts = new TreeMap<>();
    private final Set<String> withoutAgent = new TreeSet<>();

    public QemuHosts(Path folder) {
        this.folder = folder;
    }

    /** Returns a guest that counts on its serial port and its disk. */
    public VmSpec counting(DiskSpec disk) throws IOException {
        GuestImage.write(folder.resolve("boot.img"), 100, 1, 1 << 20, true);
        return GuestSpecs.withDisk(
                VM, 32L << 20, disk, folder.resolve("boot.img").toString());
    }

    public QemuHypervisor host(String name) {
        return hosts.computeIfAbsent(
                name,
                same -> new QemuHypervisor(
                        config(name), new NodeId(name), InstantSource.system(), Optional.empty(), Testimony.DISPOSER));
    }

    public HypervisorConfig.Qemu config(String name) {
        return new HypervisorConfig.Qemu(
                "qemu-system-x86_64", folder.resolve(name), "tcg", "127.0.0.1", Optional.of(1L << 30));
    }

    public GuestFolder folder(String name) {
        return GuestFolder.ofAgent(folder.resolve(name), VM);
    }

    /** Ends a host's agent. The next call for that host gets a new one. */
    public void endAgent(String name) {
        hosts.remove(name).close();
        withoutAgent.add(name);
    }

    public void killGuest(String name) {
        Path pidFile = folder(name).pidFile();
        QemuProcess.kill("kill the guest", QemuProcess.of(pidFile).orElseThrow(), pidFile);
    }

    /** Waits until the guest has counted on for a while, and returns how far it is. */
    public long awaitCounting(String name) throws IOException {
        long before = counter(name);
        await().atMost(TIMEOUT).until(() -> counter(name) > before + 3 * GuestDisk.TICKS_PER_SECTOR);
        return counter(name);
    }

    public long counter(String name) throws IOException {
        List<Path> logs = folder(name).serialLogs();
        return SerialLog.last(logs.getLast()).map(SerialLog.Tick::counter).orElse(0L);
    }

    public SendRecord send(String source, String endpoint, StoragePlan plan, long bandwidth) {
        SendRecord told = new SendRecord();
        host(source).migration().send(VM, endpoint, options(plan, bandwidth), told);
        return told;
    }

    public static SendOptions options(StoragePlan plan, long bandwidth) {
        return new SendOptions(bandwidth, Duration.ofMillis(50), TIMEOUT, plan, () -> {});
    }

    /** Moves the guest, and returns what the source was told. */
    public SendRecord move(VmSpec vm, String source, String target, StoragePlan plan) throws Exception {
        LiveMigration.Incoming incoming = host(target).migration().receive(vm, plan);
        SendRecord told = send(source, incoming.endpoint(), plan, 0);
        assertThat(told.await().kind()).as(told.await().reason()).isEqualTo("departed");
        incoming.resume();
        host(source).forget(VM);
        return told;
    }

    @Override
    public void close() {
        withoutAgent.forEach(this::host);
        for (QemuHypervisor host : hosts.values()) {
            host.stop(VM, Duration.ZERO);
            host.close();
        }
    }
}
