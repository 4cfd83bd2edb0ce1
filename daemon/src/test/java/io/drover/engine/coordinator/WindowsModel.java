package io.drover.engine.coordinator;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.placement.SoundHosts;
import io.drover.engine.windows.PictureDraft;
import io.drover.model.NodeId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmTraits;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.RoleAnswer;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsCluster.Role;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import io.drover.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A Windows failover cluster on the hosts of a {@link ClusterModel}, which a test plays by hand. Host hv1 is node HV1 and
 * has the role r1, and so on. The record of a monitored role never follows its moves, which is the longest that it can lag.
 */
public final class WindowsModel {
    public final ClusterModel cluster;

    private final Map<String, WindowsNodeState> nodes = new TreeMap<>();
    private final Map<String, Role> roles = new TreeMap<>();
    private final Map<NodeId, WindowsOrder> obeyed = new TreeMap<>();
    private final Map<NodeId, String> refusals = new TreeMap<>();
    private List<RoleAnswer> answers = List.of();
    private final PictureDraft signals = new PictureDraft();
    private VolumeState volume = VolumeState.ONLINE;

    public WindowsModel(int hosts) {
        cluster = ClusterModel.of(hosts);
        for (int i = 1; i <= hosts; i++) {
            nodes.put("HV" + i, WindowsNodeState.UP);
        }
        for (int i = 1; i <= hosts; i++) {
            role("r" + i, "HV" + i, RoleState.ONLINE);
            possibleOwners("r" + i, nodes.keySet().toArray(String[]::new));
        }
        cluster.ticks(3);
    }

    /** Adds the roles to Drover. */
    public void monitorAll() {
        VmTraits traits = new VmTraits("", 0, List.of(MobilityLimit.ROLE), List.of(), 0);
        roles.values()
                .forEach(role -> cluster.running(
                        Specs.of(role.name(), 1)
                                .withProtectionLevel(ProtectionLevel.WATCHED)
                                .withTraits(traits)
                                .withUnleased(true),
                        role.owner().toLowerCase(Locale.ROOT)));
        cluster.ticks(3);
    }

    public void identifyGuest(String name, String identifier) {
        cluster.hosts().values().forEach(host -> host.identifies(name, identifier));
    }

    /** Removes a role, and leaves its guest. */
    public void uncluster(String name) {
        roles.remove(name);
        report();
    }

    /** Removes a role with its guest. */
    public void delete(String name) {
        cluster.hosts().values().forEach(host -> host.forget(name));
        uncluster(name);
    }

    /** Sets the state of a node, which need not be one of the hosts. */
    public void node(String name, WindowsNodeState state) {
        nodes.put(name, state);
        report();
    }

    /** Puts a role and its guest on a node. */
    public void role(String name, String owner, RoleState state) {
        roles.put(name, new Role(name, name + " group", owner, state));
        for (FakeHost host : cluster.hosts().values()) {
            if (host.id().value().equalsIgnoreCase(owner)) {
                host.guest(name, state == RoleState.ONLINE ? GuestState.RUNNING : GuestState.OFF, 1)
                        .identifies(name, name)
                        .listed(name, false);
            } else {
                host.forget(name);
            }
        }
        report();
    }

    /** Has a host pass its standing order on to Windows, which accepts it if the refusal is empty. */
    public void obey(String host, String refusal) {
        NodeId id = new NodeId(host);
        cluster.until(() -> WindowsDrains.order(cluster.view(), id).isPresent(), Duration.ofSeconds(30));
        obeyed.put(id, WindowsDrains.order(cluster.view(), id).orElseThrow());
        refusals.put(id, refusal);
        report();
    }

    /** Sets what the hosts say about the roles that were to leave them. */
    public void answer(RoleAnswer... said) {
        answers = List.of(said);
        report();
    }

    /** Limits a role to these nodes. */
    public void possibleOwners(String role, String... owners) {
        signals.with(ObservedPart.of(PartState.ROLE_OWNERS, role + " group", owners));
        report();
    }

    /** Changes what all agents have read, and lets the coordinator hear it. */
    public void signals(Consumer<PictureDraft> change) {
        change.accept(signals);
        report();
        cluster.tick();
    }

    /** Adds a second role whose VM has this name. */
    public void twin(String name, String owner) {
        roles.put(name + " twin", new Role(name, name + " twin", owner, RoleState.ONLINE));
        report();
    }

    public void volume(VolumeState state) {
        volume = state;
        report();
    }

    /** Returns the cluster as a node sees it. Only a role's owner knows the name of its VM. */
    public WindowsCluster seenBy(String self) {
        return WindowsCluster.seenBy(
                        self,
                        "WIN",
                        nodes.entrySet().stream()
                                .map(node -> new WindowsCluster.Node(node.getKey(), node.getValue()))
                                .toList(),
                        roles.values().stream()
                                .map(role -> role.owner().equals(self)
                                        ? role
                                        : new Role(role.group(), role.group(), role.owner(), role.state()))
                                .toList(),
                        List.of(new WindowsCluster.Volume("csv1", volume)))
                .toReport(nodes.keySet().stream()
                        .filter(node -> !cluster.hosts().containsKey(new NodeId(node.toLowerCase(Locale.ROOT))))
                        .toList())
                .withKeepsOnlyRoles(nodes.get(self) == WindowsNodeState.DRAIN_FAILED);
    }

    private void report() {
        cluster.hosts().forEach((id, host) -> {
            String self = id.value().toUpperCase(Locale.ROOT);
            WindowsCluster seen = nodes.get(self).isOut() ? WindowsCluster.unknown(self, "no service") : seenBy(self);
            host.offers(host.abilities()
                    .withComputer(self)
                    .withMoveFacts(SoundHosts.facts(self, List.copyOf(roles.keySet()))));
            host.windows(new WindowsMembership(
                    seen,
                    Optional.ofNullable(obeyed.get(id)),
                    refusals.getOrDefault(id, ""),
                    signals.reports(),
                    answers,
                    Optional.empty(),
                    Optional.of(List.of())));
        });
    }

    public GetStatusResponse status() {
        return StatusResponses.of(cluster.view(), key -> Optional.empty()).build();
    }

    /** Waits until the coordinator has heard the hosts for long enough to say how a role has left one. */
    public void awaitSettledCoordinator() {
        Instant end = cluster.view().now().plusSeconds(10);
        cluster.until(() -> cluster.view().now().isAfter(end), Duration.ofMinutes(1));
    }
}
