package io.drover.hyperv.administration;

import io.drover.hyperv.administration.SmokeTest.Unexpected;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.host.ClusterService;
import io.drover.hyperv.host.PhysicalDisks;
import io.drover.hyperv.management.ClusterSignals;
import io.drover.hyperv.management.FailoverCluster;
import io.drover.hyperv.management.HostOffers;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimResult;
import io.drover.model.settings.Signal;
import io.drover.model.text.Summaries;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.RoleFacts;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsRole;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The smoke test's questions about a Windows failover cluster. Changes nothing; blocks. */
final class WindowsClusterReads {
    private static final Map<String, String> NUMBERS = Map.of(
            "MSCluster_Cluster", "DynamicQuorumEnabled,WitnessDynamicWeight",
            "MSCluster_ClusterSharedVolume", "FaultState",
            "MSCluster_Node", "State,NodeDrainStatus,StatusInformation,DynamicWeight");

    private final HostCalls calls;
    private final FailoverCluster cluster;

    WindowsClusterReads(HostCalls calls) {
        this.calls = calls;
        this.cluster = new FailoverCluster(calls);
    }

    /** Returns the reads by their names, in the order in which to run them. */
    Map<String, Supplier<String>> all() {
        Map<String, Supplier<String>> reads = new LinkedHashMap<>();
        reads.put("a Windows failover cluster", () -> onNode(this::overview));
        reads.put("the states in that cluster", () -> onNode(this::states));
        reads.put("the roles of all its nodes", () -> onNode(this::owners));
        reads.put("the numbers of its nodes and volumes", () -> onNode(_ -> numbers()));
        for (Signal signal : Signal.values()) {
            reads.put("its signal " + signal.name().toLowerCase(Locale.ROOT), () -> onNode(_ -> signal(signal)));
        }
        reads.put(
                "the marks of clustered VMs",
                () -> Summaries.count(cluster.marked().size(), "VM"));
        reads.put("the disks in storage pools", this::disks);
        return reads;
    }

    private String onNode(Function<WindowsCluster, String> read) {
        Optional<WindowsCluster> found = cluster.poll(Map.of());
        if (found.isPresent() && !found.get().trouble().isEmpty()) {
            throw new Unexpected("it does not answer, so the VMs' own marks say which are roles. "
                    + found.get().trouble());
        }
        return found.map(read).orElse("none");
    }

    private String overview(WindowsCluster found) {
        Collection<Optional<WindowsRole>> roles = cluster.roles().values();
        if (roles.contains(Optional.empty())) {
            throw new Unexpected("it does not say which VMs are its roles, so their own marks count");
        }
        if (!new ClusterService(calls).isEnabled()) {
            throw new Unexpected("it answers, but the cluster service is disabled or not listed");
        }
        roles.stream().flatMap(Optional::stream).findFirst().ifPresent(role -> cluster.owners(role.name()));
        return Summaries.count(found.nodes().size(), "node") + ", " + Summaries.count(roles.size(), "role") + ", "
                + Summaries.count(found.volumes().size(), "volume");
    }

    private String states(WindowsCluster found) {
        Map<WindowsNodeState, Long> nodes = count(found.nodes(), WindowsCluster.Node::state);
        Map<RoleState, Long> roles = count(cluster.allRoles(Map.of()), WindowsCluster.Role::state);
        Map<VolumeState, Long> volumes = count(found.volumes(), WindowsCluster.Volume::state);
        String text = "nodes " + nodes + ", roles " + roles + ", volumes " + volumes;
        if (found.ownState().isOut()
                || nodes.containsKey(WindowsNodeState.UNKNOWN)
                || roles.containsKey(RoleState.UNKNOWN)
                || volumes.containsKey(VolumeState.UNKNOWN)) {
            throw new Unexpected(text + " (expected: no unknown state, and this host up or paused)");
        }
        return text;
    }

    /** Only a person can tell whether roles are missing, so the answer counts them by their owner's state. */
    private String owners(WindowsCluster found) {
        List<WindowsCluster.Role> roles = cluster.allRoles(Map.of());
        for (WindowsCluster.Role role : roles) {
            if (found.nodes().stream().noneMatch(node -> node.name().equalsIgnoreCase(role.owner()))) {
                throw new Unexpected("the owner of role '" + role.group() + "' is no node: '" + role.owner() + "'");
            }
        }
        return found.roles().size() + " of " + roles.size() + " here; by the state of their node: "
                + count(roles, role -> found.stateOf(role.owner()));
    }

    /** No rule uses the votes or the method, because no answer of a real cluster has been published. */
    private String numbers() {
        RawNumbers raw = new RawNumbers();
        new TreeMap<>(NUMBERS)
                .forEach((type, properties) -> calls.list(
                                type, CimQuery.of(CimNamespace.CLUSTER, "SELECT " + properties + " FROM " + type))
                        .forEach(row -> raw.add(type, row)));
        CimReference node =
                CimReference.of(CimNamespace.CLUSTER.cimClass("MSCluster_Node"), "Name", HostOffers.computer(calls));
        try {
            CimResult answer = calls.callOrThrow(
                    CimInvocation.of(node, "WillOfflineLoseQuorum").build());
            return raw + "; WillOfflineLoseQuorum " + answer.texts("ReturnValue");
        } catch (CimException e) {
            return raw + "; WillOfflineLoseQuorum fails: " + e.getMessage();
        }
    }

    private String signal(Signal signal) {
        RawNumbers raw = new RawNumbers();
        SignalReading reading = new ClusterSignals(calls, new Inventory(calls)::systems).read(signal, raw::add);
        String text = count(reading.parts(), ObservedPart::state) + " from " + raw;
        if (!reading.isComplete()) {
            throw new Unexpected(reading.trouble() + ". " + text);
        }
        for (RoleFacts facts : reading.roles().values()) {
            if (!facts.trouble().isEmpty()) {
                throw new Unexpected(facts.trouble() + ". " + text);
            }
        }
        return text;
    }

    private String disks() {
        List<PhysicalDisks.Disk> disks = new PhysicalDisks(calls).list();
        return disks.stream().filter(PhysicalDisks.Disk::isInPool).count() + " of " + disks.size() + " disks";
    }

    private static <T, S> Map<S, Long> count(List<T> all, Function<T, S> state) {
        return all.stream().collect(Collectors.groupingBy(state, TreeMap::new, Collectors.counting()));
    }
}
