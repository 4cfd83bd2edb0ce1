package io.drover.sim.lab;

import io.drover.codec.VmCodec;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.DesiredState;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.storage.GuestTicks;
import io.drover.sim.hyperv.storage.Tick;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Result;
import io.drover.sim.shell.ClusterPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** VMs on emulated Hyper-V hosts, which run in this process. What they did is read from their own disks. */
final class HypervGuests implements LabGuests {
    /** Reading all disks takes a while, and the questions of one look come together. */
    private static final Duration TRUTH_KEPT = Duration.ofMillis(300);

    private final EmulatedHosts hosts;
    private final HypervActs acts;
    private final LabCluster lab;

    /** The host of each node that has one. */
    private final Map<String, String> hostOf = new HashMap<>();

    /** The times at which each VM was known not to be wanted. */
    private final Map<String, List<Instant>> unwantedAt = new ConcurrentHashMap<>();

    private GuestTicks truth;
    private Instant truthAt = Instant.MIN;

    HypervGuests(ClusterPlan plan, Path root) throws IOException {
        List<Long> memory = new ArrayList<>();
        for (ClusterPlan.Node node : plan.nodes()) {
            memory.add(node.isWitness() ? 0 : node.memory() >> 20);
            if (!node.isWitness()) {
                hostOf.put(node.id().value(), "HV" + (hostOf.size() + 1));
            }
        }
        Path password = Files.writeString(root.resolve("hyperv-password"), EmulatedHosts.USER);
        hosts = EmulatedHosts.start(
                EmulatedHostsSettings.usual(root.resolve("hyperv-hosts")).of(hostOf.size(), 0));
        acts = new HypervActs(hosts, hostOf);
        truth = hosts.truth();
        try {
            lab = LabCluster.of(
                    root, new LabCluster.Layout(memory, plan.servers(), false, Set.of()), FreePorts::of, node -> {
                        node.setProbed();
                        if (!node.isWitness()) {
                            node.setHypervisor(
                                    section(hosts, acts.hostOf(node.name()), memory.get(node.number() - 1), password));
                        }
                    });
        } catch (RuntimeException e) {
            hosts.close();
            throw e;
        }
    }

    /** Returns a node's hypervisor configuration. All emulated hosts have one size, so a smaller node keeps the rest in reserve. */
    static String section(EmulatedHosts hosts, String host, long memoryMib, Path password) {
        return """
                hypervisor:
                  type: hyperv
                  address: %s
                  authentication: basic
                  user: %s
                  passwordFile: %s
                  migrationHost: %s
                  mounts: {%s}
                  folders: ['%s']
                memoryReserve: %dMiB
                """.formatted(
                        hosts.endpoint(host),
                        EmulatedHosts.USER,
                        password,
                        hosts.host(host).shape().fqdn(),
                        hosts.mounts(host).entrySet().stream()
                                .map(mount -> "'" + mount.getKey() + "': '" + mount.getValue() + "'")
                                .collect(Collectors.joining(", ")),
                        EmulatedHosts.SHARE,
                        Math.max(1, hosts.host(host).freeMemory() - memoryMib));
    }

    @Override
    public LabCluster cluster() {
        return lab;
    }

    @Override
    public void add(Act.Add vm) {
        VmSpec spec = vm.spec().withDisks(List.of());
        acts.create(spec, vm.node().map(NodeId::value));
        AddVmRequest request = AddVmRequest.newBuilder()
                .setContext(LabCluster.context())
                .setSpec(VmCodec.toProto(spec))
                .setNode(vm.node().map(NodeId::value).orElse(""))
                .setDesired(vm.isRunning() ? DesiredState.DESIRED_STATE_RUNNING : DesiredState.DESIRED_STATE_OFF)
                .build();
        var _ = lab.ask(stub -> stub.addVm(request));
    }

    @Override
    public void powerIs(String node, boolean isOn) {
        String host = hostOf.get(node);
        try {
            if (host != null && isOn && !hosts.host(host).isUp()) {
                hosts.powerOn(host);
            } else if (host != null && !isOn) {
                hosts.powerOff(host);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void perform(Act act) {
        acts.perform(act);
    }

    @Override
    public void repair() {
        hostOf.keySet().forEach(node -> acts.perform(new Act.Storage(new NodeId(node), true)));
    }

    private synchronized GuestTicks truth() {
        if (hosts.now().isAfter(truthAt.plus(TRUTH_KEPT))) {
            truth = hosts.truth();
            truthAt = hosts.now();
        }
        return truth;
    }

    private List<Tick> ticks(String vm) {
        return truth().ticks(EmulatedHosts.spec(vm).id());
    }

    @Override
    public Optional<String> executes(String vm, Duration within) {
        return ticks(vm).stream()
                .reduce((earlier, later) -> later)
                .filter(last -> last.at().isAfter(hosts.now().minus(within)))
                .map(last -> acts.nodeOf(last.host()));
    }

    @Override
    public void wanted(String vm, boolean isWanted) {
        if (!isWanted) {
            unwantedAt.computeIfAbsent(vm, _ -> new ArrayList<>()).add(hosts.now());
        }
    }

    /** As in the simulator, the start of a VM that was meant to be off is no restart. */
    @Override
    public int restarts(String vm) {
        List<Instant> unwanted = unwantedAt.getOrDefault(vm, List.of());
        return count(
                vm,
                (before, after) -> before.boot() != after.boot()
                        && unwanted.stream().noneMatch(at -> at.isAfter(before.at()) && at.isBefore(after.at())));
    }

    @Override
    public int migrations(String vm) {
        return count(
                vm,
                (before, after) ->
                        before.boot() == after.boot() && !before.host().equals(after.host()));
    }

    /** Counts the steps from one tick to the next that are of a kind. */
    private int count(String vm, BiPredicate<Tick, Tick> isOfKind) {
        List<Tick> ticks = ticks(vm);
        return (int) IntStream.range(1, ticks.size())
                .filter(i -> isOfKind.test(ticks.get(i - 1), ticks.get(i)))
                .count();
    }

    @Override
    public Duration longestSilence(String vm) {
        List<Instant> times = new ArrayList<>(ticks(vm).stream().map(Tick::at).toList());
        times.addAll(unwantedAt.getOrDefault(vm, List.of()));
        times.add(truthAt);
        times.sort(null);
        Duration longest = Duration.ZERO;
        for (int i = 1; i < times.size(); i++) {
            longest = TimeOrder.longer(longest, Duration.between(times.get(i - 1), times.get(i)));
        }
        return longest;
    }

    @Override
    public List<String> doubles() {
        return truth().doubles();
    }

    @Override
    public List<String> diskFaults(Map<VmId, Result.OfVm> found) {
        return hosts.losses();
    }

    @Override
    public void close() {
        try (hosts) {
            lab.close();
        }
    }
}
