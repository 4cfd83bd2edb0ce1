package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.ReplicationAssessment;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.windows.Clearance;
import io.drover.engine.windows.ClusterConcerns;
import io.drover.engine.windows.RoleFit;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.SignalFaults;
import io.drover.model.report.FoundVm;
import io.drover.model.report.HostReading;
import io.drover.model.report.HostReading.Gap;
import io.drover.model.report.HostReading.Part;
import io.drover.model.report.HostedVm;
import io.drover.model.text.Summaries;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationFindingKind;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.Concern;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.WindowsCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what the status and {@code validate} would say of inspected hosts, in words that need no Drover. Pure. */
public final class InspectionFindings {
    private final List<HostReading> hosts;
    private final ReadHosts read;
    private final ClusterView view;
    private final WindowsClusters windows;
    private final List<Finding> found = new ArrayList<>();

    /** From the worst to the least. */
    public enum Level {
        CRITICAL,
        WARNING,
        NOT_CHECKED,
        ADVICE
    }

    /** One finding. Its kind is a label, and its remedy may be empty. */
    public record Finding(Level level, String kind, String subject, String text, String remedy) {}

    InspectionFindings(List<HostReading> hosts, ReadHosts read, ClusterView view, WindowsClusters windows) {
        this.hosts = hosts;
        this.read = read;
        this.view = view;
        this.windows = windows;
    }

    List<Finding> all() {
        hosts.stream()
                .filter(host -> !host.has(Part.HOST))
                .forEach(host -> host.gaps().forEach(gap -> addGap(host.name(), gap)));
        // A cluster that does not answer a host is among that host's gaps.
        Stream.concat(WindowsProblems.of(view, windows).stream(), GuestProblems.of(view).stream())
                .filter(fault -> fault.kind() != FaultKind.WINDOWS_CLUSTER)
                .forEach(fault -> add(fault, (fault.cause() == Cause.NONE ? fault.kind() : fault.cause()).label()));
        windows.all().forEach(this::addConcerns);
        Set<String> withPrimary = hosts.stream()
                .flatMap(host -> host.abilities().replications().entrySet().stream())
                .filter(copy -> copy.getValue().role() == ReplicationRole.PRIMARY)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        read.readings().forEach((id, host) -> {
            host.gaps().forEach(gap -> addGap(id.value(), gap));
            host.checks().forEach((aspect, findings) -> findings.forEach(finding -> addCheck(id, aspect, finding)));
            Map<VmId, VmRecord> replicated = replicated(id, host, withPrimary);
            addReplication(replicated);
            if (host.has(Part.WINDOWS_CLUSTER)) {
                view.node(id)
                        .filter(WindowsClusters::isMember)
                        .flatMap(windows::clearance)
                        .ifPresent(its -> addRoles(id, its));
                addOtherVms(id, replicated.keySet());
            }
        });
        Advice.onCheckpoints(view)
                .ifPresent(advice -> add(Level.ADVICE, "old_checkpoints", "", advice.withoutActions(), ""));
        Advice.onUnmergedDisks(view)
                .ifPresent(advice -> add(Level.ADVICE, "unmerged_disks", "", advice.withoutActions(), ""));
        return found.stream()
                .distinct()
                .sorted(Comparator.comparing(Finding::level))
                .toList();
    }

    private void add(Level level, String kind, Object subject, String text, String remedy) {
        found.add(new Finding(level, kind, subject.toString(), text, remedy));
    }

    private void add(Fault fault, String kind) {
        Level level = fault.isCritical() ? Level.CRITICAL : Level.WARNING;
        add(level, kind, fault.subject(), fault.text(), fault.toDo().withoutActions());
    }

    private void addGap(String host, Gap gap) {
        String what = switch (gap.part()) {
            case HOST -> "";
            case VMS -> "the VMs of ";
            case MEMORY -> "the memory of ";

            case WINDOWS_CLUSTER -> "the Windows cluster of ";
            case REPLICATION -> "replication on ";
            case HARDWARE -> "the hardware of ";
            case CHECKPOINTS -> "the checkpoints on ";
            case SETTINGS -> "the settings of the VMs on ";
            case SWITCHES -> "the switches of ";
            case VOLUMES -> "the local volumes of ";
        };
        add(Level.NOT_CHECKED, gap.part().label(), host, what + host + ": " + gap.why(), gap.remedy());
    }

    /** Adds the concerns of which {@link WindowsProblems} makes no problem. */
    private void addConcerns(WindowsCluster cluster) {
        for (Concern concern : new ClusterConcerns(windows.picture(cluster)).all()) {
            ConcernKind kind = concern.kind();
            if (kind == ConcernKind.NODE_PAUSED) {
                String remedy = "when the work on it is done, run there: Resume-ClusterNode -Failback Immediate";
                add(Level.WARNING, "node_paused", concern.part(), why(concern), remedy);
            } else if (kind == ConcernKind.SIGNAL_UNKNOWN || kind == ConcernKind.NEEDED_SIGNAL_UNKNOWN) {
                add(Level.NOT_CHECKED, "signal", concern.part(), concern.why(), "");
            } else if (!SignalFaults.isToldElsewhere(kind)
                    && SignalFaults.of(concern, cluster, false).isEmpty()) {
                add(Level.ADVICE, "notice", concern.part(), concern.why(), "");
            }
        }
    }

    /** Nobody can tell from outside who has paused a node. */
    static String why(Concern concern) {
        return concern.kind() == ConcernKind.NODE_PAUSED ? concern.part() + " is paused" : concern.why();
    }

    /** Roles of which the same is said share a finding. */
    private void addRoles(NodeId host, Clearance clearance) {
        record Fate(boolean isKnown, boolean leaves, boolean failsOver, String why) {}
        Map<WindowsCluster.Role, RoleFit> failovers =
                clearance.failovers().stream().collect(Collectors.toMap(RoleFit::role, fit -> fit));
        Map<Fate, List<RoleFit>> byFate = new LinkedHashMap<>();
        for (RoleFit drain : clearance.roles()) {
            RoleFit failover = Objects.requireNonNull(failovers.get(drain.role()));
            RoleFit worse = isRefused(drain) || failover.concern().isEmpty() ? drain : failover;
            worse.concern()
                    .filter(_ -> !drain.role().state().isAtRest())
                    .ifPresent(concern -> byFate.computeIfAbsent(
                                    new Fate(isRefused(worse), !isRefused(drain), !isRefused(failover), concern.why()),
                                    _ -> new ArrayList<>())
                            .add(worse));
        }
        byFate.forEach((fate, fits) -> {
            Obstacle obstacle = fits.getFirst().obstacle().orElseThrow();
            String roles = roles(fits.stream().map(RoleFit::role).toList());
            String cannot = fate.leaves()
                    ? " cannot fail over from " + host
                    : fate.failsOver()
                            ? " cannot leave " + host + " in a drain"
                            : " can neither leave " + host + " nor fail over";
            if (fate.isKnown()) {
                // A nightly backup is no fault, although the host could not be drained at once.
                add(
                        fits.getFirst().is(ConcernKind.ROLE_BUSY) ? Level.ADVICE : Level.WARNING,
                        obstacle.kind().label(),
                        host,
                        roles + cannot + ": " + fate.why(),
                        obstacle.remedy().withoutActions());
            } else {
                add(
                        Level.NOT_CHECKED,
                        "signal",
                        host,
                        "whether " + roles + " can leave " + host + ": " + fate.why(),
                        "");
            }
        });
        if (!clearance.stoppedByDrain().isEmpty()) {
            add(
                    Level.ADVICE,
                    ObstacleKind.NOT_LIVE.label(),
                    host,
                    "a drain of " + host + " would save or stop " + roles(clearance.stoppedByDrain())
                            + " instead of migrating it live, which disconnects users",
                    "raise the role's priority, or see MoveTypeThreshold and DefaultMoveType: Get-ClusterParameter");
        }
    }

    private static boolean isRefused(RoleFit fit) {
        return fit.concern().isPresent() && !fit.is(ConcernKind.ROLE_UNKNOWN);
    }

    private static String roles(List<WindowsCluster.Role> roles) {
        return (roles.size() == 1 ? "role " : "each of the roles ")
                + Summaries.names(roles.stream().map(WindowsCluster.Role::name).toList());
    }

    private void addCheck(NodeId host, HostAspect aspect, HostFinding finding) {
        if (finding.isUnanswered()) {
            addGap(
                    host.value(),
                    new Gap(aspect == HostAspect.SWITCHES ? Part.SWITCHES : Part.HARDWARE, finding.text(), ""));
        } else if (finding.level() != HealthLevel.HEALTHY) {
            boolean isCritical = finding.level().compareTo(HealthLevel.CRITICAL) >= 0;
            String remedy = switch (aspect) {
                case SWITCHES ->
                    "check the cables and the network adapters of that switch: Get-VMSwitch; Get-NetAdapter";
                case GUESTS -> "see its status in Hyper-V Manager, and check its storage";
                default ->
                    (isCritical ? "move its VMs away, and " : "") + "find the part in its System event log or its BMC";
            };
            add(
                    isCritical ? Level.CRITICAL : Level.WARNING,
                    (isCritical && aspect.isOfHardware() ? Cause.HARDWARE_FAULT : Cause.FAILING_PROBE).label(),
                    host,
                    host + ": " + finding.text(),
                    remedy);
        }
    }

    /** As in {@code validate}, it is no fault that a replicated VM stays: its host is patched with downtime. */
    private void addOtherVms(NodeId host, Set<VmId> replicated) {
        OtherVms.outside(view, host).stream()
                .collect(Collectors.groupingBy(replicated::contains, TreeMap::new, Collectors.toList()))
                .forEach(
                        (hasReplica, vms) -> add(
                                hasReplica ? Level.ADVICE : Level.WARNING,
                                ObstacleKind.NOT_CLUSTERED.label(),
                                host,
                                Summaries.names(vms) + (vms.size() == 1 ? " is no role" : " are no roles")
                                        + " of a Windows cluster, and would stop with " + host
                                        + (hasReplica ? "" : prospects(host, vms)),
                                hasReplica
                                        ? "accept that downtime, or make a planned failover in Hyper-V Manager before the reboot"
                                        : "move or shut down before the reboot; in a Windows cluster: Add-ClusterVirtualMachineRole"));
    }

    private String prospects(NodeId host, List<VmId> vms) {
        return new LiveMoves(view, windows)
                .ofUnclustered(view.node(host).orElseThrow(), vms)
                .map(text -> "; " + text)
                .orElse("");
    }

    /** Returns the records that a host's replicated VMs would have. A replica stands in for a primary that was not read. */
    private static Map<VmId, VmRecord> replicated(NodeId id, HostReading host, Set<String> withPrimary) {
        Map<VmId, VmRecord> records = new TreeMap<>();
        for (HostedVm vm : host.surveyed()) {
            Replication copy = host.abilities().replications().get(vm.hypervisorId());
            if (copy != null && (copy.role() == ReplicationRole.PRIMARY || !withPrimary.contains(vm.hypervisorId()))) {
                VmSpec spec = new FoundVm(id, vm, Optional.empty())
                        .completing(VmSpec.of(VmId.of(vm.name()), vm.memory()))
                        .knownAs(vm.hypervisorId(), vm.definition());
                records.put(
                        spec.id(), VmRecord.added(spec, DesiredState.RUNNING).foundOn(id, 1));
            }
        }
        return records;
    }

    private void addReplication(Map<VmId, VmRecord> vms) {
        Replications replications = new Replications(read.view(vms));
        for (VmRecord vm : vms.values()) {
            for (ReplicationAssessment.Finding finding :
                    replications.of(vm).map(ReplicationAssessment::findings).orElse(List.of())) {
                Level level = replications
                        .problem(vm, List.of(finding))
                        .map(fault -> fault.isCritical() ? Level.CRITICAL : Level.WARNING)
                        .orElse(Level.ADVICE);
                boolean isUnread = finding.kind() == ReplicationFindingKind.UNREADABLE;
                String remedy = finding.remedy().withoutActions();
                add(
                        isUnread ? Level.NOT_CHECKED : level,
                        (isUnread ? Part.REPLICATION : finding.kind()).label(),
                        vm.id(),
                        "the replication of " + vm.id() + ": " + finding.text(),
                        remedy.isEmpty()
                                ? "reverse replication in Hyper-V Manager, which overwrites the old copy"
                                : remedy);
            }
        }
    }
}
