package io.drover.engine.coordinator.view;

import io.drover.engine.placement.Host;
import io.drover.engine.windows.Clearance;
import io.drover.engine.windows.WindowsPicture;
import io.drover.model.VmId;
import io.drover.model.report.NodeReport;
import io.drover.model.text.NameOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsCluster.Role;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsNotes;
import io.drover.model.windows.WindowsNotes.NotedRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Merges the hosts' reports into one picture of each Windows failover cluster that answers. Not thread-safe.
 *
 * <p>Hosts read their cluster at different moments, and a host that has just died still counts as heard. So a node is out
 * as soon as any host says so, and what such a node has reported itself is left out.
 */
public final class WindowsClusters {
    private final ClusterView view;
    private final Map<String, NodeView> hosts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<WindowsCluster> clusters;
    private final Map<VmId, Role> roles = new HashMap<>();

    /** Made on first use, because most rounds need none. */
    private final Map<String, WindowsPicture> pictures = new HashMap<>();

    /** A role as one host reports it. */
    private record Claim(Role role, boolean isOwnerIn, boolean isRunningThere, boolean isOwn) {
        /** A host lists a role for a moment after it has left, so its guest decides between two hosts. */
        static final Comparator<Claim> TRUST = Comparator.comparing(Claim::isOwnerIn)
                .thenComparing(Claim::isRunningThere)
                .thenComparing(Claim::isOwn);
    }

    /** Reads all reports of the view once. */
    public WindowsClusters(ClusterView view) {
        this.view = view;
        Map<String, List<WindowsCluster>> reports = new TreeMap<>();
        for (NodeView host : view.nodes().values()) {
            hosts.putIfAbsent(nameOf(host), host);
            answerOf(host, view)
                    .ifPresent(seen -> reports.computeIfAbsent(seen.name(), _ -> new ArrayList<>())
                            .add(seen));
        }
        hosts.remove("");
        clusters = reports.values().stream().map(this::merged).toList();
        clusters.forEach(cluster -> cluster.roles().forEach(role -> roles.putIfAbsent(role.vm(), role)));
    }

    /** Returns what a host says of its Windows cluster now; empty if it is silent, or if that cluster does not answer it. */
    public static Optional<WindowsCluster> answerOf(NodeView host, ClusterView view) {
        return reportOf(host).filter(seen -> !seen.name().isEmpty() && NodeStates.isInContact(host, view));
    }

    /** Returns the sorted names of the nodes that a Windows cluster lists, and that are no hosts of Drover's. */
    public static List<String> withoutAgent(ClusterView view) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        view.nodes().values().stream()
                .flatMap(host -> answerOf(host, view).stream())
                .flatMap(cluster -> cluster.nodes().stream())
                .forEach(node -> names.add(node.name()));
        view.nodes().values().forEach(host -> names.remove(nameOf(host)));
        return List.copyOf(names);
    }

    /** Returns whether a host is, or was last known to be, a node of a Windows cluster. */
    public static boolean isMember(NodeView host) {
        return reportOf(host).isPresent() || !host.record().windows().node().isEmpty();
    }

    private static Optional<WindowsCluster> reportOf(NodeView host) {
        return host.report().flatMap(NodeReport::windows).map(WindowsMembership::cluster);
    }

    /** Returns the name that a host has, or would have, in a Windows cluster; empty if it is unknown. */
    public static String nameOf(NodeView host) {
        return reportOf(host)
                .map(WindowsCluster::self)
                .filter(name -> !name.isEmpty())
                .or(() -> Optional.of(host.record().windows().node()).filter(name -> !name.isEmpty()))
                .orElse(host.record().host().computer());
    }

    /**
     * Returns the clusters, sorted by name. Each has every known role once in {@link WindowsCluster#roles}, and no
     * {@code self}. A role on a node without an agent has the name of its group, unless a host has noted its VM.
     */
    public List<WindowsCluster> all() {
        return clusters;
    }

    /** Returns the cluster that lists a host among its nodes. */
    public Optional<WindowsCluster> of(NodeView host) {
        String name = nameOf(host);
        return clusters.stream()
                .filter(cluster ->
                        cluster.nodes().stream().anyMatch(node -> node.name().equalsIgnoreCase(name)))
                .findFirst();
    }

    /** Returns one of {@link #all} with what the agents of its members have read. */
    public WindowsPicture picture(WindowsCluster cluster) {
        return pictures.computeIfAbsent(cluster.name(), _ -> withReadings(cluster));
    }

    private WindowsPicture withReadings(WindowsCluster cluster) {
        List<WindowsPicture.Member> members = new ArrayList<>();
        List<String> paused = new ArrayList<>();
        for (WindowsCluster.Node node : cluster.nodes()) {
            host(node.name()).ifPresent(host -> {
                host.record().windowsPause().ifPresent(_ -> paused.add(node.name()));
                host.report()
                        .filter(_ ->
                                !node.state().isOut() && answerOf(host, view).isPresent())
                        .ifPresent(report -> members.add(new WindowsPicture.Member(
                                node.name(),
                                Host.of(report),
                                host::guest,
                                report.windows().orElseThrow().signals(),
                                report.windows().orElseThrow().cluster().volumes())));
            });
        }
        return new WindowsPicture(
                cluster, members, paused, view.settings().health().ignoredSignals());
    }

    /** Returns what speaks against a host's drain or reboot; empty if no Windows cluster that answers lists it. */
    public Optional<Clearance> clearance(NodeView host) {
        return of(host).map(cluster -> Clearance.of(picture(cluster), nameOf(host)));
    }

    /** Returns a host's state in its Windows cluster; empty if none that answers lists it. */
    public Optional<WindowsNodeState> stateOf(NodeView host) {
        return of(host).map(cluster -> cluster.stateOf(nameOf(host)));
    }

    /** Returns the host that is this Windows node; empty if it has no agent. */
    public Optional<NodeView> host(String windowsNode) {
        return Optional.ofNullable(hosts.get(windowsNode));
    }

    /** Returns the role whose VM has this name. */
    public Optional<Role> role(VmId vm) {
        return Optional.ofNullable(roles.get(vm));
    }

    /** Returns what has become of a role that a host has had. A note of an earlier release names only its VM. */
    public Optional<Role> role(NotedRole noted, NodeView host) {
        return of(host).stream()
                .flatMap(cluster -> cluster.roles().stream())
                .filter(role -> role.group().equals(noted.group()))
                .findFirst()
                .or(() -> role(noted.vm()));
    }

    /** Returns the roles that a host has, in any state. */
    public List<Role> rolesOn(NodeView host) {
        return of(host).stream()
                .flatMap(cluster -> cluster.roles().stream())
                .filter(role -> role.owner().equalsIgnoreCase(nameOf(host)))
                .toList();
    }

    /** Returns the roles that had to leave a host, and run on another. */
    public List<Role> awayFrom(NodeView host) {
        return host.record().windows().away().stream()
                .flatMap(away -> role(away.role(), host).stream())
                .filter(role -> role.state().isMovable() || role.state() == RoleState.PENDING)
                .filter(role -> !role.owner().equalsIgnoreCase(nameOf(host)))
                .toList();
    }

    /** Returns whether the node that has a role is out. */
    public boolean isStranded(Role role) {
        return clusters.stream()
                .allMatch(cluster -> cluster.stateOf(role.owner()).isOut());
    }

    /** Returns whether a person has taken a role offline. A role whose node is out will fail over, and one that Drover has stopped comes back. */
    public boolean isStoppedOnPurpose(Role role) {
        return role.state() == RoleState.OFFLINE
                && !isStranded(role)
                && hosts.values().stream()
                        .noneMatch(
                                host -> host.record().stoppedRole(role.group()).isPresent());
    }

    /** Returns the host on which a role is online. */
    public Optional<NodeView> runsOn(Role role) {
        return host(role.owner()).filter(_ -> role.state() == RoleState.ONLINE);
    }

    /** Returns whether a node other than this host takes roles. */
    public boolean hasOtherNodeUp(NodeView host) {
        return of(host).stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .anyMatch(node ->
                        node.state() == WindowsNodeState.UP && !node.name().equalsIgnoreCase(nameOf(host)));
    }

    /** Returns whether a role is on a node that has no agent and takes part in its cluster. */
    public boolean isBeyondAgents(Role role) {
        return host(role.owner()).isEmpty() && !isStranded(role);
    }

    /**
     * Returns whether the VM of a role is, or may be, on a node without an agent. The old host lists a role for a moment
     * after the guest has left, and the other hosts know only the name of the group.
     */
    public boolean mayBeBeyondAgents(VmId vm) {
        boolean hasSuchNode = clusters.stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .anyMatch(node -> !node.state().isOut() && host(node.name()).isEmpty());
        return hasSuchNode
                && Reports.runsOn(view, vm, Optional.empty()).isEmpty()
                && role(vm).map(role -> isBeyondAgents(role) || hasJustLeft(role))
                        .orElse(true);
    }

    private boolean hasJustLeft(Role role) {
        return !role.state().isAtRest()
                && host(role.owner())
                        .filter(host -> answerOf(host, view).isPresent()
                                && host.guest(role.vm()).isEmpty())
                        .isPresent();
    }

    /** Returns whether a role that no host reports may be running, on a node that has no agent or a silent one. */
    public boolean mayRunUnseen() {
        return clusters.stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .anyMatch(node -> !node.state().isOut()
                        && host(node.name())
                                .flatMap(host -> answerOf(host, view))
                                .isEmpty());
    }

    private WindowsCluster merged(List<WindowsCluster> reports) {
        WindowsCluster cluster =
                new WindowsCluster("", reports.get(0).name(), nodes(reports), List.of(), List.of(), List.of(), "");
        List<WindowsCluster> ofMembers = reports.stream()
                .filter(seen -> !cluster.stateOf(seen.self()).isOut())
                .toList();
        List<WindowsCluster> current = ofMembers.isEmpty() ? reports : ofMembers;
        return cluster.withRoles(roles(cluster, current)).withVolumes(volumes(current));
    }

    private static List<WindowsCluster.Node> nodes(List<WindowsCluster> reports) {
        Map<String, WindowsCluster.Node> nodes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (WindowsCluster seen : reports) {
            for (WindowsCluster.Node node : seen.nodes()) {
                boolean isBetter = node.state().isOut() || node.name().equalsIgnoreCase(seen.self());
                nodes.merge(
                        node.name(),
                        node,
                        (known, next) -> isBetter && !known.state().isOut() ? next : known);
            }
        }
        return List.copyOf(nodes.values());
    }

    private static List<WindowsCluster.Volume> volumes(List<WindowsCluster> reports) {
        Map<String, WindowsCluster.Volume> volumes = new TreeMap<>();
        reports.stream()
                .flatMap(seen -> seen.volumes().stream())
                .forEach(volume -> volumes.merge(
                        volume.name(), volume, (known, next) -> next.state() == VolumeState.NO_ACCESS ? next : known));
        return List.copyOf(volumes.values());
    }

    private List<Role> roles(WindowsCluster cluster, List<WindowsCluster> reports) {
        Map<String, Claim> claims = new HashMap<>();
        for (WindowsCluster seen : reports) {
            Stream.concat(seen.roles().stream(), seen.otherRoles().stream())
                    .map(role -> claim(role, seen, cluster))
                    .forEach(claim -> claims.merge(claim.role.group(), claim, BinaryOperator.maxBy(Claim.TRUST)));
        }
        Map<String, Role> byGroup = new TreeMap<>();
        claims.forEach((group, claim) -> byGroup.put(group, claim.role));
        for (WindowsCluster.Node node : cluster.nodes()) {
            host(node.name()).ifPresent(host -> {
                WindowsNotes notes = host.record().windows();
                if (answerOf(host, view).isEmpty()) {
                    notes.roles()
                            .forEach(noted -> byGroup.putIfAbsent(
                                    noted.group(),
                                    new Role(noted.vm().value(), noted.group(), node.name(), RoleState.UNKNOWN)));
                }
                // Other hosts know only the name of the group.
                Stream.concat(notes.all(), notes.away().stream().map(WindowsNotes.AwayRole::role))
                        .forEach(noted -> byGroup.computeIfPresent(
                                noted.group(),
                                (group, role) -> role.name().equals(group)
                                        ? new Role(noted.vm().value(), group, role.owner(), role.state())
                                        : role));
            });
        }
        return byGroup.values().stream()
                .sorted(Comparator.comparing(Role::name, NameOrder::compare))
                .toList();
    }

    private Claim claim(Role role, WindowsCluster seen, WindowsCluster cluster) {
        boolean isOwn = role.owner().equalsIgnoreCase(seen.self());
        boolean isRunningThere = isOwn
                && host(seen.self())
                        .filter(host -> Reports.isRunningOn(view, role.vm(), host.id()))
                        .isPresent();
        boolean isOwnerIn = !cluster.stateOf(role.owner()).isOut();
        // Windows keeps a role online while it waits for a silent node.
        Role judged = isOwnerIn || role.state() != RoleState.ONLINE
                ? role
                : new Role(role.name(), role.group(), role.owner(), RoleState.UNKNOWN);
        return new Claim(judged, isOwnerIn, isRunningThere, isOwn);
    }
}
