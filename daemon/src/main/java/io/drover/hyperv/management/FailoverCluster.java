package io.drover.hyperv.management;

import static io.drover.hyperv.management.ClusterCalls.group;
import static io.drover.hyperv.management.ClusterCalls.guidOf;
import static io.drover.hyperv.management.ClusterCalls.name;
import static io.drover.hyperv.management.ClusterCalls.query;
import static io.drover.hyperv.management.ClusterCalls.reference;

import com.google.common.collect.Sets;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.AllSettings;
import io.drover.hyperv.host.ClusterService;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.Priority;
import io.drover.model.windows.RoleRemoval;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import io.drover.model.windows.WindowsRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The Windows failover cluster that this host may be a node of. Drover reads it, has it drain and resume this node, and
 * removes a role on request. It never fails one over, and only {@link RolePowerCalls} stops and starts one. Thread-safe.
 */
public final class FailoverCluster {
    private static final String GROUPS =
            "SELECT Name,Id,State,OwnerNode,Priority,AntiAffinityClassNames,AutoFailbackType"
                    + " FROM MSCluster_ResourceGroup WHERE GroupType = 111";
    private static final String NODES = "SELECT Name,State,NodeDrainStatus,StatusInformation FROM MSCluster_Node";

    private static final List<Priority> PRIORITIES =
            List.of(Priority.NO_AUTO_START, Priority.LOW, Priority.MEDIUM, Priority.HIGH);

    private static final int DRAIN = 1;
    private static final int VM_GROUP = 111;
    /** DestroyGroup's other option also deletes the VM. */
    private static final int KEEP_VM = 1;

    /** What the host has last said about being in a cluster. */
    private enum Membership {
        UNKNOWN,
        MEMBER,
        OUTSIDE
    }

    private final HostCalls calls;
    private final ClusterCalls windows;
    private final ClusterService service;
    private final RoleVms vms;
    private volatile List<String> volumeNames = List.of();
    private volatile String computer = "";
    private volatile Membership membership = Membership.UNKNOWN;

    public FailoverCluster(HostCalls calls) {
        this.calls = calls;
        this.windows = new ClusterCalls(calls);
        this.service = new ClusterService(calls);
        this.vms = new RoleVms(windows);
    }

    /**
     * See {@link HostManagement#windowsCluster}.
     *
     * @param names the names of this host's VMs, by GUID
     */
    public Optional<WindowsCluster> poll(Map<String, String> names) {
        return poll(names, _ -> {});
    }

    /** Also passes on the failure behind a cluster's {@linkplain WindowsCluster#trouble trouble}. */
    public Optional<WindowsCluster> poll(Map<String, String> names, Consumer<RuntimeException> onFailure) {
        try {
            return cluster().map(row -> described(row.text("Name").orElse("?"), names));
        } catch (HypervisorException | CimException e) {
            onFailure.accept(e);
            // The provider also fails on a host that has the feature and is in no cluster.
            return askService() == Membership.OUTSIDE
                    ? Optional.empty()
                    : Optional.of(WindowsCluster.unknown(computer, String.valueOf(e.getMessage())));
        }
    }

    /**
     * Returns whether the cluster service is enabled. If the host does not answer at all, returns the last answer,
     * because the host's health checks report that failure.
     */
    private Membership askService() {
        try {
            membership = service.isEnabled() ? Membership.MEMBER : Membership.OUTSIDE;
        } catch (HypervisorException e) {
            return membership;
        }
        return membership;
    }

    /**
     * Returns the cluster's row, or empty outside a cluster. A provider that is missing or lists no cluster may be
     * damaged, so this throws unless the cluster service has once confirmed that the host is outside.
     */
    private Optional<CimInstance> cluster() {
        Optional<CimInstance> found =
                calls.listIfKnown("the Windows cluster", query("SELECT * FROM MSCluster_Cluster")).stream()
                        .findFirst();
        if (found.isPresent()) {
            membership = Membership.MEMBER;
        } else if (membership != Membership.OUTSIDE && askService() == Membership.MEMBER) {
            throw new HypervisorException(
                    HypervisorException.Kind.UNREACHABLE,
                    "the cluster service is enabled, but root/MSCluster lists no cluster",
                    "Run Get-Cluster on the host.");
        }
        return found;
    }

    private WindowsCluster described(String name, Map<String, String> names) {
        // In the other order, a failover between the two queries would look like a live migration.
        List<WindowsCluster.Role> roles = allRoles(names);
        List<WindowsCluster.Node> nodes = windows.list(NODES).stream()
                .map(node -> new WindowsCluster.Node(name(node), nodeState(node)))
                .toList();
        WindowsCluster seen = WindowsCluster.seenBy(self(), name, nodes, roles, volumes());
        return seen.withKeepsOnlyRoles(seen.ownState() == WindowsNodeState.DRAIN_FAILED && runsOnlyVms());
    }

    /** Returns whether each group of this node is a VM or is at rest. A file server can fail a drain too. */
    private boolean runsOnlyVms() {
        return windows
                .list("SELECT Name,GroupType,State FROM MSCluster_ResourceGroup WHERE OwnerNode = "
                        + CimQuery.quoted(self()))
                .stream()
                .allMatch(group -> group.sint64("GroupType").orElse(0) == VM_GROUP
                        || ClusterCodes.role(ClusterCodes.of(group, "State")).isAtRest());
    }

    /**
     * Returns the shared volumes. If they cannot be read, returns those last listed as unknown, because nodes and roles
     * still matter.
     */
    private List<WindowsCluster.Volume> volumes() {
        try {
            List<CimInstance> rows = windows.list("SELECT Name,FaultState FROM MSCluster_ClusterSharedVolume");
            volumeNames = rows.stream().map(ClusterCalls::name).toList();
            return rows.stream()
                    .map(row -> new WindowsCluster.Volume(
                            name(row), ClusterCodes.volume(ClusterCodes.of(row, "FaultState"))))
                    .toList();
        } catch (HypervisorException e) {
            return volumeNames.stream()
                    .map(name -> new WindowsCluster.Volume(name, VolumeState.UNKNOWN))
                    .toList();
        }
    }

    /**
     * Returns the roles of all nodes, or throws if the cluster does not answer.
     *
     * @param names the names of this host's VMs, by GUID
     */
    public List<WindowsCluster.Role> allRoles(Map<String, String> names) {
        List<CimInstance> groups = windows.list(GROUPS);
        List<CimInstance> own = groups.stream()
                .filter(group -> group.text("OwnerNode").orElse("").equalsIgnoreCase(self()))
                .toList();
        Map<String, String> vmOfGroup = new HashMap<>();
        for (RoleVms.Entry entry : vms.in(self(), own)) {
            entry.guid().map(names::get).ifPresent(vm -> vmOfGroup.put(entry.group(), vm));
        }
        return groups.stream()
                .map(role -> new WindowsCluster.Role(
                        vmOfGroup.getOrDefault(name(role), name(role)),
                        name(role),
                        role.text("OwnerNode").orElse(""),
                        ClusterCodes.role(ClusterCodes.of(role, "State"))))
                .toList();
    }

    private static WindowsNodeState nodeState(CimInstance node) {
        return ClusterCodes.node(
                ClusterCodes.of(node, "State"),
                ClusterCodes.of(node, "NodeDrainStatus"),
                ClusterCodes.of(node, "StatusInformation"));
    }

    /**
     * Returns the VMs that are roles, by GUID, with their policies. While the cluster does not say which they are, the
     * mark in each VM's own settings counts. It may outlive its cluster, and gives no policies.
     */
    public Map<String, Optional<WindowsRole>> roles() {
        return rolesOrMarks(this::listedRoles);
    }

    /**
     * Returns at least those of {@link #roles()} that are among this host's VMs, for a caller that asks again and again.
     * What is remembered of this node's groups counts while the VMs' own marks confirm it. The marks reveal a VM that has
     * joined an old group, and a VM whose role another node owns.
     *
     * @param here the GUIDs of this host's VMs
     */
    Map<String, Optional<WindowsRole>> rolesAmong(Set<String> here) {
        return rolesOrMarks(cluster -> {
            List<CimInstance> own = windows.list(GROUPS + " AND OwnerNode = " + CimQuery.quoted(self()));
            Map<String, Optional<WindowsRole>> remembered = roles(cluster, own, vms.in(self(), own));
            Set<String> expected = Sets.intersection(here, remembered.keySet());
            if (here.isEmpty() || areMarked(expected, here)) {
                return remembered;
            }
            Map<String, Optional<WindowsRole>> listed = listedRoles(cluster);
            if (!Sets.intersection(here, listed.keySet()).equals(expected)) {
                vms.forget();
            }
            return listed;
        });
    }

    /** Returns whether exactly the expected VMs of this host are marked. Without any mark, their absence proves nothing. */
    private boolean areMarked(Set<String> expected, Set<String> here) {
        try {
            return !expected.isEmpty()
                    && Sets.intersection(here, marked().keySet()).equals(expected);
        } catch (HypervisorException e) {
            return false;
        }
    }

    private Map<String, Optional<WindowsRole>> rolesOrMarks(
            Function<CimInstance, Map<String, Optional<WindowsRole>>> ofCluster) {
        try {
            return cluster().map(ofCluster).orElse(Map.of());
        } catch (HypervisorException | CimException e) {
            // If this fails too, so does the survey. A role must never pass for a VM without a manager.
            return service.isEnabled() ? marked() : Map.of();
        }
    }

    private Map<String, Optional<WindowsRole>> listedRoles(CimInstance cluster) {
        return roles(
                cluster,
                windows.list(GROUPS),
                windows.list(ClusterCalls.VM_RESOURCES).stream()
                        .map(RoleVms.Entry::of)
                        .toList());
    }

    private Map<String, Optional<WindowsRole>> roles(
            CimInstance cluster, List<CimInstance> rows, List<RoleVms.Entry> entries) {
        boolean isEnforced = cluster.sint64("ClusterEnforcedAntiAffinity").orElse(0) == 1;
        Map<String, WindowsRole> groups = new HashMap<>();
        rows.forEach(group -> groups.put(name(group), role(group, isEnforced)));
        Map<String, Optional<WindowsRole>> roles = new HashMap<>();
        for (RoleVms.Entry entry : entries) {
            if (entry.guid().isEmpty()) {
                return marked();
            }
            roles.put(entry.guid().get(), Optional.ofNullable(groups.get(entry.group())));
        }
        return roles;
    }

    private static WindowsRole role(CimInstance group, boolean isEnforced) {
        // 0 means no automatic start, and 1000 to 3000 are the usual steps.
        long step = Math.floorDiv(group.sint64("Priority").orElse(2000) + 999, 1000);
        return new WindowsRole(
                name(group),
                PRIORITIES.get((int) Math.max(0, Math.min(PRIORITIES.size() - 1, step))),
                group.texts("AntiAffinityClassNames").stream()
                        .filter(each -> !each.isBlank())
                        .toList(),
                isEnforced,
                group.sint64("AutoFailbackType").orElse(0) == 1 ? FailbackMode.IMMEDIATE : FailbackMode.NONE);
    }

    /** Returns the VMs whose own settings say that they are roles. */
    public Map<String, Optional<WindowsRole>> marked() {
        Map<String, Optional<WindowsRole>> roles = new HashMap<>();
        AllSettings.byVm(calls, "Msvm_KvpExchangeComponentSettingData", "HostOnlyItems", "")
                .forEach((guid, rows) -> {
                    if (GuestIdentity.items(rows.get(0).texts("HostOnlyItems"))
                            .containsKey("VirtualMachineIsClustered")) {
                        roles.put(guid, Optional.empty());
                    }
                });
        return roles;
    }

    /** See {@link HostManagement#obey}. A node that is being drained, or is up, is not asked for the same again. */
    void obey(WindowsOrder order) {
        CimReference node = reference("MSCluster_Node", self());
        WindowsNodeState state = calls.get("the Windows cluster", node)
                .map(FailoverCluster::nodeState)
                .orElse(WindowsNodeState.UNKNOWN);
        if (order.failback().isEmpty() && needsDrain(state)) {
            request(CimInvocation.of(node, "Pause").number("DrainType", DRAIN));
        } else if (order.failback().isPresent() && state != WindowsNodeState.UP) {
            int type = switch (order.failback().get()) {
                case NONE -> 0;
                case IMMEDIATE -> 1;
                case POLICY -> 2;
            };
            request(CimInvocation.of(node, "Resume").number("FailbackType", type));
        }
    }

    private void request(CimInvocation.Builder call) {
        windows.request(call.build()).ifPresent(fault -> {
            throw fault;
        });
    }

    /**
     * Returns whether the node has to be asked to drain. A paused node that owns nothing does not, and the storage
     * repair after its reboot would refuse the request.
     */
    private boolean needsDrain(WindowsNodeState state) {
        if (state == WindowsNodeState.PAUSED || state == WindowsNodeState.DRAINED) {
            return !windows.list(
                            "SELECT Name FROM MSCluster_ResourceGroup WHERE OwnerNode = " + CimQuery.quoted(self()))
                    .isEmpty();
        }
        return state != WindowsNodeState.DRAINING;
    }

    /** Returns a role's preferred and possible owners. A role may run only where all its resources may. */
    public WindowsRole.Owners owners(String role) {
        List<String> preferred = windows.invoke(
                        CimInvocation.of(reference("MSCluster_ResourceGroup", role), "GetPreferredOwners"))
                .texts("NodeNames");
        List<WindowsRole.Resource> resources = resources(role);
        List<String> possible = windows.possibleOwners(
                resources.stream().map(WindowsRole.Resource::name).toList());
        return new WindowsRole.Owners(preferred, possible, resources);
    }

    private List<WindowsRole.Resource> resources(String role) {
        return windows
                .list("SELECT Name,Type,PrivateProperties FROM MSCluster_Resource WHERE OwnerGroup = "
                        + CimQuery.quoted(role))
                .stream()
                .map(row -> new WindowsRole.Resource(
                        name(row), row.text("Type").orElse(""), guidOf(row).orElse("")))
                .toList();
    }

    /**
     * Removes a role and keeps its VM, or refuses. It reads the role's resources anew, because they may have changed
     * since the request.
     */
    void removeRole(String role) {
        RoleRemoval removal = RoleRemoval.of(role, resources(role));
        if (removal instanceof RoleRemoval.Refused refused) {
            throw new HypervisorException(HypervisorException.Kind.REFUSED, refused.why(), refused.remedy());
        }
        destroy((RoleRemoval.Allowed) removal);
    }

    private void destroy(RoleRemoval.Allowed removal) {
        windows.invoke(CimInvocation.of(reference("MSCluster_ResourceGroup", removal.role()), "DestroyGroup")
                .number("Options", KEEP_VM));
    }

    private String self() {
        if (computer.isEmpty()) {
            computer = HostOffers.computer(calls);
        }
        return computer;
    }
}
