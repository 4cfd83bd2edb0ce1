package io.drover.sim.bench;

import io.drover.model.event.Grounds;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.text.DurationText;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.lab.EmulatorControl;
import io.drover.sim.lab.TestCluster;
import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Real agents on three emulated Hyper-V hosts. All VMs run on one of them, which is not the coordinator's. */
final class HypervBenchCluster implements AutoCloseable {
    static final List<String> NODES = List.of("node1", "node2", "node3");
    static final List<VmPriority> PRIORITIES =
            List.of(VmPriority.VM_PRIORITY_HIGH, VmPriority.VM_PRIORITY_MEDIUM, VmPriority.VM_PRIORITY_LOW);
    static final Duration LOOK = Duration.ofMillis(200);
    private static final int CALLERS = 16;
    private static final int EVENTS_MAX = 10_000;

    private final Setup setup;
    private final TestCluster agents;
    private final EmulatorControl control;
    private final Client client;
    private final String loaded;

    /**
     * What is measured.
     *
     * @param memory bytes of each VM
     * @param delay what the hosts add to each call
     * @param samba empty if the share is a local folder
     */
    record Setup(
            Path program, int vms, long memory, Duration delay, Duration toleratedInterruption, Optional<Samba> samba) {

        /** Returns after how long the work for all VMs is taken to hang. */
        Duration limit() {
            return Duration.ofMinutes(2)
                    .plus(toleratedInterruption)
                    .plus(delay.multipliedBy(20).plusSeconds(1).multipliedBy(vms));
        }
    }

    /** How the hosts use a real Samba server. */
    record Samba(boolean hasLeases, boolean mayCloseHandles) {
        Map<String, String> environment() {
            return Map.of(
                    "DROVER_SIM_SAMBA",
                    hasLeases ? "leases" : "no-leases",
                    "DROVER_SIM_SAMBA_UNPRIVILEGED",
                    Boolean.toString(!mayCloseHandles));
        }
    }

    /** Bytes of file data that were transferred over SMB. */
    record Traffic(long read, long written) {
        Traffic minus(Traffic earlier) {
            return new Traffic(read - earlier.read, written - earlier.written);
        }
    }

    /** A registration, as its host has it. */
    record Guest(String node, EnabledState state, Instant since, String vm) {}

    private HypervBenchCluster(Setup setup, TestCluster agents) throws IOException {
        this.setup = setup;
        this.agents = agents;
        this.control = agents.emulator();
        String coordinator;
        try (Client any = Client.of(agents)) {
            coordinator = any.status().getCoordinator();
        }
        this.loaded = coordinator.equals("node1") ? "node2" : "node1";
        this.client = new Client(agents.address(coordinator));
    }

    /** Starts the cluster in a new folder, and waits until its VMs run. */
    static HypervBenchCluster up(Setup setup, Path folder) throws IOException, InterruptedException {
        TestCluster agents = Bench.startCluster(
                setup.program(),
                Files.createDirectories(folder),
                NODES.size(),
                "hyperv-emulated",
                0,
                setup.samba().map(Samba::environment).orElse(Map.of()),
                "--set",
                "lease.blip=" + DurationText.format(setup.toleratedInterruption()));
        HypervBenchCluster cluster = new HypervBenchCluster(setup, agents);
        long formedAt = System.nanoTime();
        cluster.load();
        cluster.outlastStartup(formedAt);
        return cluster;
    }

    /**
     * For two leases after a cluster has formed, the coordinator fences no host: its link may still be settling. A power
     * cut in that time would measure this wait.
     */
    private void outlastStartup(long formedAt) {
        Duration wait = LeaseTerms.HYPERV
                .withToleratedInterruption(setup.toleratedInterruption())
                .duration()
                .multipliedBy(2);
        Waits.until(
                "the cluster has settled", LOOK, wait.plus(wait), () -> System.nanoTime() - formedAt > wait.toNanos());
    }

    private void load() {
        // Loading is not measured, so it gets more start slots and no delay.
        setStartSlots(CALLERS);
        // Each request is answered when its VM runs.
        ManyCalls.run(CALLERS, setup.vms(), index -> add(index + 1));
        Waits.until(
                "all VMs run on " + loaded + ", with their definitions on record",
                Duration.ofSeconds(1),
                setup.limit(),
                () -> client.status().getVmsList().stream()
                                .filter(vm -> vm.getState() == VmState.VM_STATE_RUNNING)
                                .filter(vm -> vm.getNode().equals(loaded))
                                .filter(vm -> !vm.getSpec().getDefinition().isEmpty())
                                .filter(vm ->
                                        !vm.getSpec().getTraits().getHost().isEmpty())
                                .count()
                        == setup.vms());
        setStartSlots(FailoverPolicy.DEFAULTS.startsPerNode());
        // The delay is all the time that a call takes.
        control.ask("POST", "queue?calls=1&ms=0");
        control.ask("POST", "delay?ms=" + setup.delay().toMillis());
    }

    private void setStartSlots(int count) {
        var _ = client.calls()
                .setConfig(SetConfigRequest.newBuilder()
                        .setContext(Client.context())
                        .putValues("failover.startsPerNode", Integer.toString(count))
                        .build());
    }

    private void add(int number) {
        VmTemplate vm = EmulatedHosts.spec(number);
        control.ask(
                "POST",
                "vm/create?on=false&vm=" + vm.name() + "&mib=" + (setup.memory() >> 20) + "&host=" + hostOf(loaded));
        client.add(spec(vm, setup.memory(), PRIORITIES.get(number % PRIORITIES.size())), loaded);
    }

    static VmSpec spec(VmTemplate vm, long memory, VmPriority priority) {
        return VmSpec.newBuilder()
                .setName(vm.name())
                .setHypervisorId(vm.id())
                .setMemory(memory)
                .setCpus(vm.processors())
                .addNetworks(vm.switchName())
                .addDisks(Disk.newBuilder()
                        .setPath(vm.folder() + "\\Virtual Hard Disks\\" + vm.name() + ".vhdx")
                        .setFormat("vhdx"))
                .setPriority(priority)
                .setLiveMigratable(true)
                .setFailback(FailbackMode.FAILBACK_MODE_NONE)
                .setMaxRestarts(1)
                .build();
    }

    /** Returns the node that had all VMs at first. */
    String loaded() {
        return loaded;
    }

    List<String> others() {
        return NODES.stream().filter(node -> !node.equals(loaded)).toList();
    }

    TestCluster agents() {
        return agents;
    }

    /** Returns the connection to the coordinator. */
    Client client() {
        return client;
    }

    /** Ends the loaded node's processes, and cuts its host's power. Only Samba keeps its files open. */
    void cutPower() throws IOException {
        agents.crash(loaded);
        control.ask("POST", "power-off?host=" + hostOf(loaded));
    }

    List<Guest> guests() {
        return report("states").stream()
                .map(words -> new Guest(
                        nodeOf(words.get(0)),
                        EnabledState.valueOf(words.get(1)),
                        Instant.parse(words.get(2)),
                        words.get(3)))
                .toList();
    }

    /** Adds up a column of one of the emulator's reports over the hosts that had no VMs at first. */
    long ofOthers(String report, int column) {
        return report(report).stream()
                .filter(words -> !nodeOf(words.get(0)).equals(loaded))
                .mapToLong(words -> Long.parseLong(words.get(column)))
                .sum();
    }

    /** Returns what the hosts that had no VMs at first have transferred so far. Needs Samba. */
    Traffic traffic() {
        return new Traffic(ofOthers("share", 2), ofOthers("share", 4));
    }

    /** Counts the VMs whose handles an agent has closed. Those of the others were freed by the file server, if at all. */
    long vmsWithClosedHandles() {
        ListEventsRequest request =
                ListEventsRequest.newBuilder().setLimit(EVENTS_MAX).build();
        return client.calls().listEvents(request).getEventsList().stream()
                .filter(event -> event.getGrounds().equals(Grounds.HOLDER_FENCED.label()))
                .map(Event::getSubject)
                .distinct()
                .count();
    }

    /** Returns the size of all runtime state files, as the file server has them. */
    long stateBytes() throws IOException {
        try (Stream<Path> files = Files.walk(agents.folder().resolve("hyperv-hosts/storage/smb"))) {
            return files.filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(".vmrs"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    /** Fails if a guest has run twice at once, or has lost data. */
    void requireNoHarm() throws IOException {
        List<String> harm = control.ask("GET", "truth")
                .lines()
                .filter(line -> line.startsWith("DOUBLE ") || line.startsWith("LOST "))
                .toList();
        if (!harm.isEmpty()) {
            throw new IOException("guests were harmed: " + harm);
        }
    }

    private static String hostOf(String node) {
        return node.replace("node", "hv");
    }

    private static String nodeOf(String host) {
        return host.toLowerCase(Locale.ROOT).replace("hv", "node");
    }

    private List<List<String>> report(String name) {
        return control.ask("GET", name)
                .lines()
                .map(line -> List.of(line.split(" ", -1)))
                .toList();
    }

    /** Kills the cluster and keeps its logs. An orderly stop would wait for every VM. */
    @Override
    public void close() {
        client.close();
        BenchProcesses.endAll(agents.folder());
    }
}
