package io.drover.sim.bench;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.drover.config.HypervisorConfig;
import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.guests.VmUse;
import io.drover.hypervisor.HostManagement;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the cost of one poll of all VMs on a Hyper-V host. */
@Command(
        name = "hyperv-poll",
        description = "Cost of a list of all VMs of an emulated Hyper-V host, with their heartbeat, load and memory:"
                + " processor time of the adapter's own process, the whole time with the host's in it, and bytes"
                + " that the adapter allocates and holds. The host is a process of its own. The first polls are"
                + " not counted. FOLLOWED is the mean processor time per poll with the survey of all definitions"
                + " that an agent makes after every tenth, and RATIO compares that with the polls alone.",
        mixinStandardHelpOptions = true)
final class HypervPollBench extends Bench {
    private static final Duration UP_LIMIT = Duration.ofMinutes(2);
    private static final int HEARTBEAT_OK = 2;
    /** An agent polls every second, and surveys every ten. */
    private static final int POLLS_PER_SURVEY = 10;

    private static final double NANOS_PER_MS = 1e6;
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Option(names = "--vms", defaultValue = "1000", description = "VMs of the host. Default: 1000.")
    private int vms;

    @Option(names = "--polls", defaultValue = "50", description = "Polls. Default: 50.")
    private int polls;

    @Option(names = "--warm-up", defaultValue = "30", description = "Polls that are not counted. Default: 30.")
    private int warmUp;

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        require(vms > 0, "--vms", vms, "> 0");
        require(polls > 0, "--polls", polls, "> 0");
        require(warmUp >= 0, "--warm-up", warmUp, ">= 0");
        Path password = Files.writeString(folder.resolve("password"), EmulatedHosts.USER);
        // With a slow clock, the guests' own work disturbs the measurement less.
        try (EmulatorProcess emulated = new EmulatorProcess(
                folder, "--hosts=1", "--vms=" + vms, "--http", "--basic", "--speed=0.1", "--call-ms=0")) {
            HypervisorConfig.Hyperv config = new HypervisorConfig.Hyperv(
                    URI.create(emulated.addresses().at("/hosts/hv1").asText()),
                    new HypervisorConfig.Hyperv.Login.Basic(EmulatedHosts.USER, password),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Map.of(),
                    Map.of(),
                    Optional.empty());
            long before = heap();
            try (HypervHypervisor host = HypervHypervisor.of(config)) {
                warmUp(host);
                poll(host, figures, before);
            }
        }
    }

    /** Polls until the guests send heartbeats and the JIT compiler has finished. */
    private void warmUp(HypervHypervisor host) {
        for (int i = 0; i < warmUp; i++) {
            var _ = host.guests().size();
            survey(host);
        }
        long _ = Waits.until("heartbeats", Duration.ofMillis(100), UP_LIMIT, () -> {
            int unusedGuests = host.guests().size();
            return isWhole(host.uses());
        });
    }

    private void survey(HypervHypervisor host) {
        HostManagement management = host.management().orElseThrow();
        management.surveyCloser();
        long known = management.survey(false).vms().stream()
                .filter(vm -> vm.traits().isKnown())
                .count();
        if (known != vms || management.windowsCluster().isPresent()) {
            throw new IllegalStateException("survey: " + known + " VMs (expected: " + vms + ", in no Windows cluster)");
        }
    }

    /** Returns the milliseconds of processor time that one survey takes. */
    private double timedSurvey(HypervHypervisor host, RawFile figures) throws IOException {
        long cpuBefore = PROCESS.getProcessCpuTime();
        long bytesBefore = allocated();
        survey(host);
        double cpu = (PROCESS.getProcessCpuTime() - cpuBefore) / NANOS_PER_MS;
        figures.write(figures.line("hyperv-survey")
                .put("vms", vms)
                .put("ownMs", cpu)
                .put("allocatedMB", ProcessMemory.megabytes(allocated() - bytesBefore)));
        return cpu;
    }

    private boolean isWhole(List<VmUse> uses) {
        return uses.size() == vms
                && uses.stream()
                        .allMatch(use -> use.heartbeat() == HEARTBEAT_OK
                                && use.load() > 0
                                && use.memory() > 0
                                && use.demand() > 0);
    }

    private void poll(HypervHypervisor host, RawFile figures, long before) throws IOException {
        Sample wall = new Sample();
        Sample own = new Sample();
        Sample allocated = new Sample();
        Sample surveys = new Sample();
        for (int i = 0; i < polls; i++) {
            long begun = System.nanoTime();
            long cpuBefore = PROCESS.getProcessCpuTime();
            long bytesBefore = allocated();
            int found = host.guests().size();
            double megabytes = ProcessMemory.megabytes(allocated() - bytesBefore);
            double cpu = (PROCESS.getProcessCpuTime() - cpuBefore) / NANOS_PER_MS;
            double millis = Waits.millisSince(begun);
            if (found != vms || !isWhole(host.uses())) {
                throw new IllegalStateException("poll " + i + ": " + found + " VMs (expected: " + vms
                        + ", all with heartbeat, load and memory)");
            }
            wall.add(millis);
            own.add(cpu);
            allocated.add(megabytes);
            figures.write(figures.line("hyperv-poll")
                    .put("poll", i)
                    .put("vms", vms)
                    .put("ms", millis)
                    .put("ownMs", cpu)
                    .put("allocatedMB", megabytes));
            if (i % POLLS_PER_SURVEY == 0) {
                surveys.add(timedSurvey(host, figures));
            }
        }
        double held = ProcessMemory.megabytes(heap() - before);
        figures.write(figures.line("hyperv-poll-heap").put("vms", vms).put("heldMB", held));
        out().printf(
                        "%6s %6s %10s %10s %10s %10s %12s %9s%n",
                        "VMS", "POLLS", "OWN P50", "OWN MAX", "WHOLE P50", "WHOLE MAX", "ALLOCATED", "HELD");
        out().printf(
                        "%6d %6d %7.1f ms %7.1f ms %7.1f ms %7.1f ms %9.1f MB %6.1f MB%n",
                        vms, polls, own.median(), own.max(), wall.median(), wall.max(), allocated.median(), held);
        double followed = own.mean() + surveys.mean() / POLLS_PER_SURVEY;
        out().printf("%10s %10s %6s%n", "SURVEY", "FOLLOWED", "RATIO");
        out().printf("%7.1f ms %7.1f ms %6.2f%n", surveys.mean(), followed, followed / own.mean());
    }

    /** Returns the bytes this process's threads have allocated since they started. */
    private static long allocated() {
        return LongStream.of(THREADS.getThreadAllocatedBytes(THREADS.getAllThreadIds()))
                .filter(bytes -> bytes > 0)
                .sum();
    }

    /** Returns the size of live objects in bytes. */
    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
