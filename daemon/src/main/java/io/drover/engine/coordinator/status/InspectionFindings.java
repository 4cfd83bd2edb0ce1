package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.ReplicationAssessment;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.windows.Clearance;
import io.drover.engine.windows.ClusterConcerns;
import io.drover.engine.windows.RoleFit;
import io.drover.model.Finding;
import io.drover.model.Labelled;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.inspection.Acceptances;
import io.drover.model.inspection.EstateFinding;
import io.drover.model.inspection.EstateFinding.Level;
import io.drover.model.inspection.EstateFinding.OwnKind;
import io.drover.model.inspection.InspectionCheck;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.SignalFaults;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.FoundVm;
import io.drover.model.report.HostReading;
import io.drover.model.report.HostReading.Gap;
import io.drover.model.report.HostReading.Part;
import io.drover.model.report.HostedVm;
import io.drover.model.report.PatchLevel;
import io.drover.model.settings.Signal;
import io.drover.model.text.Summaries;
import io.drover.model.text.Words;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationFindingKind;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.PartLabels;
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

/** Collects what the status and {@code validate} would say of one inspected estate, in words that need no Drover. Pure. */
final class InspectionFindings {
    private final ReadHosts read;
    private final ClusterView view;
    private final WindowsClusters windows;
    private final OwnNames names;
    private final Acceptances acceptances;
    private final List<EstateFinding> found = new ArrayList<>();

    InspectionFindings(
            ReadHosts read, ClusterView view, WindowsClusters windows, OwnNames names, Acceptances acceptances) {
        this.read = read;
        this.view = view;
        this.windows = windows;
        this.names = names;
        this.acceptances = acceptances;
    }

    /** Returns the findings in their {@link EstateFinding#ORDER}. Call it once. */
    List<EstateFinding> of(EstateHosts estate) {
        estate.unread().forEach(host -> host.gaps().forEach(gap -> addGap(host.name(), gap)));
        // A cluster that does not answer a host is among that host's gaps.
        estate.cluster().ifPresent(this::addCluster);
        Set<String> withPrimary = read.readings().values().stream()
                .flatMap(host -> host.abilities().replications().entrySet().stream())
                .filter(copy -> copy.getValue().role() == ReplicationRole.PRIMARY)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        estate.read().forEach((id, host) -> {
            host.gaps().forEach(gap -> addGap(id.value(), gap));
            addGuests(id);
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
            addPatches(id, host.patches(), estate);
            addErrors(id, host.recentErrors().events());
            addUnreadFacts(id, host);
        });
        ClusterView own = read.viewOf(estate.read().keySet());
        Advice.onCheckpoints(own).ifPresent(advice -> addOfEstate(OwnKind.OLD_CHECKPOINTS, advice));
        Advice.onUnmergedDisks(own).ifPresent(advice -> addOfEstate(OwnKind.UNMERGED_DISKS, advice));
        return found.stream().distinct().sorted(EstateFinding.ORDER).toList();
    }

    private void add(Level level, InspectionCheck check, Labelled kind, Object subject, String text, String remedy) {
        add(level, check, kind, subject, List.of(subject), text, remedy);
    }

    private void add(
            Level level,
            InspectionCheck check,
            Labelled kind,
            Object subject,
            List<?> about,
            String text,
            String remedy) {
        List<String> ownNames =
                about.stream().map(name -> names.in(name.toString())).toList();
        found.add(new EstateFinding(
                level,
                check,
                kind.label(),
                names.in(subject.toString()),
                ownNames,
                names.in(text),
                names.inRemedy(remedy),
                acceptances.accepting(kind.label(), ownNames)));
    }

    /** Returns the entries that would accept a finding about one VM. VMs share a finding only if these are the same. */
    private List<Acceptances.Entry> accepting(Labelled kind, VmId vm) {
        return acceptances.accepting(kind.label(), List.of(names.of(vm)));
    }

    private void add(InspectionCheck check, Fault fault, List<?> about) {
        add(
                fault.isCritical() ? Level.CRITICAL : Level.WARNING,
                check,
                fault.cause() == Cause.NONE ? fault.kind() : fault.cause(),
                fault.subject(),
                about,
                fault.text(),
                fault.toDo().withoutActions());
    }

    private void add(InspectionCheck check, Fault fault) {
        add(check, fault, List.of(fault.subject()));
    }

    private void addOfEstate(OwnKind kind, Remedy advice) {
        add(Level.ADVICE, InspectionCheck.CHECKPOINTS, kind, "", List.of("*"), advice.withoutActions(), "");
    }

    private void addGap(String host, Gap gap) {
        InspectionCheck check = switch (gap.part()) {
            case HARDWARE -> InspectionCheck.HARDWARE;
            case SWITCHES -> InspectionCheck.SWITCHES;
            default -> InspectionCheck.READING;
        };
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
        add(Level.NOT_CHECKED, check, gap.part(), host, what + host + ": " + gap.why(), gap.remedy());
    }

    private void addCluster(WindowsCluster cluster) {
        cluster.nodes().stream()
                .filter(node -> node.state().isOut())
                .forEach(
                        node -> add(InspectionCheck.NODES, WindowsFaults.nodeOut(cluster, node), List.of(node.name())));
        WindowsFaults.ofRoles(cluster).forEach(fault -> add(InspectionCheck.ROLES, fault, fault.vms()));
        new ClusterConcerns(windows.picture(cluster)).all().forEach(concern -> addConcern(concern, cluster));
    }

    private void addConcern(Finding<ConcernKind> concern, WindowsCluster cluster) {
        ConcernKind kind = concern.kind();
        InspectionCheck check = checkOf(concern);
        Optional<Fault> fault = SignalFaults.of(concern, cluster, false);
        List<String> about = List.of(PartLabels.subject(concern.subject(), cluster));
        fault.ifPresent(its -> add(check, its));
        if (kind == ConcernKind.NODE_PAUSED) {
            String remedy = "when the work on it is done, run there: Resume-ClusterNode -Failback Immediate";
            List<String> node = cluster.nodes().stream()
                    .map(WindowsCluster.Node::name)
                    .filter(name -> PartLabels.node(name).equals(concern.subject()))
                    .toList();
            add(Level.WARNING, check, OwnKind.NODE_PAUSED, concern.subject(), node, why(concern), remedy);
        } else if (kind == ConcernKind.SIGNAL_UNKNOWN || kind == ConcernKind.NEEDED_SIGNAL_UNKNOWN) {
            add(Level.NOT_CHECKED, check, OwnKind.SIGNAL, concern.subject(), about, concern.text(), "");
        } else if (!SignalFaults.isToldElsewhere(kind) && fault.isEmpty()) {
            add(Level.ADVICE, check, OwnKind.NOTICE, concern.subject(), about, concern.text(), "");
        }
    }

    private static InspectionCheck checkOf(Finding<ConcernKind> concern) {
        return switch (concern.kind()) {
            case STORAGE_INACCESSIBLE,
                    REDUNDANCY_LOST,
                    REDUNDANCY_REDUCED,
                    REPAIR_STALLED,
                    POOL_DISK_LOST,
                    DISKS_LEFT_IN_MAINTENANCE,
                    POOL_WARNING,
                    POOL_FULL,
                    POOL_WITHOUT_RESERVE -> InspectionCheck.STORAGE;
            case NEEDED_WITNESS_FAILED,
                    WITNESS_FAILED,
                    NO_WITNESS,
                    NEEDED_WITNESS_ON_NODE,
                    NEEDED_WITNESS_ON_VM,
                    WITNESS_INSIDE,
                    QUORUM_FORCED -> InspectionCheck.QUORUM;
            case VOLUME_WITHOUT_ACCESS, VOLUME_FULL -> InspectionCheck.SHARED_VOLUMES;
            case NETWORK_FAULT, SPARE_NETWORK_LOST, NETWORK_NEVER_UP, UNUSED_NETWORK_DOWN -> InspectionCheck.NETWORKS;
            case GROUP_FAILED -> InspectionCheck.ROLES;
            case NODE_OUT, NODE_PAUSED -> InspectionCheck.NODES;
            case ROLE_PINNED, ROLE_WITHOUT_MEMORY, ROLE_HELD_UP, ROLE_BUSY, ROLE_UNKNOWN -> InspectionCheck.MOVES;
            // The only unknown part that is no signal is the server of the witness.
            case SIGNAL_UNKNOWN, NEEDED_SIGNAL_UNKNOWN ->
                checkOf(Stream.of(Signal.values())
                        .filter(signal -> PartLabels.of(signal).equals(concern.subject()))
                        .findFirst()
                        .orElse(Signal.WITNESS));
        };
    }

    private static InspectionCheck checkOf(Signal signal) {
        return switch (signal) {
            case STORAGE, POOL -> InspectionCheck.STORAGE;
            case WITNESS -> InspectionCheck.QUORUM;
            case VOLUMES -> InspectionCheck.SHARED_VOLUMES;
            case NETWORKS -> InspectionCheck.NETWORKS;
            case GROUPS -> InspectionCheck.ROLES;
            case OWNERS -> InspectionCheck.MOVES;
        };
    }

    private void addGuests(NodeId id) {
        GuestProblems.of(read.viewOf(Set.of(id)))
                .forEach(fault -> add(
                        fault.kind() == FaultKind.LOCAL_VOLUME_FULL
                                ? InspectionCheck.LOCAL_VOLUMES
                                : InspectionCheck.GUESTS,
                        fault));
    }

    /** An error may have passed, and the other checks tell what is wrong now, so this is advice. */
    private void addErrors(NodeId host, List<String> errors) {
        if (!errors.isEmpty()) {
            add(
                    Level.ADVICE,
                    InspectionCheck.EVENTS,
                    OwnKind.RECENT_ERRORS,
                    host,
                    host + " has logged errors in the last day: " + Summaries.names(errors),
                    "read them in its System event log; their cause may have passed");
        }
    }

    /** No answer depends on these facts, and their own checks do not pass without them. */
    private void addUnreadFacts(NodeId id, HostReading host) {
        List<String> troubles = Stream.concat(
                        host.patches().troubles().stream(),
                        Stream.of(host.recentErrors().trouble()))
                .filter(trouble -> !trouble.isEmpty())
                .toList();
        if (!troubles.isEmpty()) {
            add(
                    Level.ADVICE,
                    InspectionCheck.READING,
                    OwnKind.UNREAD_FACTS,
                    id,
                    "the patch level or the event log of " + id + " is not fully known: " + troubles.getFirst(),
                    "");
        }
    }

    /** None of this keeps a host from a drain, and hosts differ during every patch night, so it is all advice. */
    private void addPatches(NodeId host, PatchLevel own, EstateHosts estate) {
        estate.read().entrySet().stream()
                .filter(other -> own.isOlderThan(other.getValue().patches()))
                .max(Comparator.comparing(other -> other.getValue().patches(), PatchLevel.PROGRESS))
                .ifPresent(newest -> add(
                        Level.ADVICE,
                        InspectionCheck.PATCHES,
                        OwnKind.OLDER_BUILD,
                        host,
                        host + " has build " + own.buildText() + " of Windows, and " + newest.getKey() + " has "
                                + newest.getValue().patches().buildText(),
                        "bring " + host + " to the same build"));
        if (own.isRebootPending().orElse(false)) {
            add(
                    Level.ADVICE,
                    InspectionCheck.PATCHES,
                    OwnKind.REBOOT_PENDING,
                    host,
                    host + " needs a reboot to complete an update",
                    "drain it, and reboot it");
        }
    }

    /** Nobody can tell from outside who has paused a node. */
    static String why(Finding<ConcernKind> concern) {
        return concern.kind() == ConcernKind.NODE_PAUSED ? concern.subject() + " is paused" : concern.text();
    }

    /** Roles of which the same is said share a finding. */
    private void addRoles(NodeId host, Clearance clearance) {
        record Fate(
                boolean isKnown, boolean leaves, boolean failsOver, String why, List<Acceptances.Entry> acceptedBy) {}
        Map<WindowsCluster.Role, RoleFit> failovers =
                clearance.failovers().stream().collect(Collectors.toMap(RoleFit::role, fit -> fit));
        Map<Fate, List<RoleFit>> byFate = new LinkedHashMap<>();
        for (RoleFit drain : clearance.roles()) {
            RoleFit failover = Objects.requireNonNull(failovers.get(drain.role()));
            RoleFit worse = isRefused(drain) || failover.concern().isEmpty() ? drain : failover;
            worse.concern()
                    .filter(_ -> !drain.role().state().isAtRest())
                    .ifPresent(concern -> byFate.computeIfAbsent(
                                    new Fate(
                                            isRefused(worse),
                                            !isRefused(drain),
                                            !isRefused(failover),
                                            concern.text(),
                                            accepting(
                                                    kindOf(worse), drain.role().vm())),
                                    _ -> new ArrayList<>())
                            .add(worse));
        }
        byFate.forEach((fate, fits) -> {
            Obstacle obstacle = fits.getFirst().obstacle().orElseThrow();
            String roles = roles(fits.stream().map(RoleFit::role).toList());
            List<VmId> vms = fits.stream().map(fit -> fit.role().vm()).toList();
            String cannot = fate.leaves()
                    ? " cannot fail over from " + host
                    : fate.failsOver()
                            ? " cannot leave " + host + " in a drain"
                            : " can neither leave " + host + " nor fail over";
            if (fate.isKnown()) {
                // A nightly backup is no fault, although the host could not be drained at once.
                add(
                        fits.getFirst().is(ConcernKind.ROLE_BUSY) ? Level.ADVICE : Level.WARNING,
                        InspectionCheck.MOVES,
                        obstacle.kind(),
                        host,
                        vms,
                        roles + cannot + ": " + fate.why(),
                        obstacle.remedy().withoutActions());
            } else {
                add(
                        Level.NOT_CHECKED,
                        InspectionCheck.MOVES,
                        OwnKind.SIGNAL,
                        host,
                        vms,
                        "whether " + roles + " can leave " + host + ": " + fate.why(),
                        "");
            }
        });
        if (!clearance.stoppedByDrain().isEmpty()) {
            add(
                    Level.ADVICE,
                    InspectionCheck.MOVES,
                    ObstacleKind.NOT_LIVE,
                    host,
                    clearance.stoppedByDrain().stream()
                            .map(WindowsCluster.Role::vm)
                            .toList(),
                    "a drain of " + host + " would save or stop " + roles(clearance.stoppedByDrain())
                            + " instead of migrating it live, which disconnects users",
                    "raise the role's priority, or see MoveTypeThreshold and DefaultMoveType: Get-ClusterParameter");
        }
    }

    private static Labelled kindOf(RoleFit misfit) {
        return isRefused(misfit) ? misfit.obstacle().orElseThrow().kind() : OwnKind.SIGNAL;
    }

    private static boolean isRefused(RoleFit fit) {
        return fit.concern().isPresent() && !fit.is(ConcernKind.ROLE_UNKNOWN);
    }

    private static String roles(List<WindowsCluster.Role> roles) {
        return (roles.size() == 1 ? "role " : "each of the roles ")
                + Summaries.names(roles.stream().map(WindowsCluster.Role::name).toList());
    }

    private void addCheck(NodeId host, HostAspect aspect, HostFinding finding) {
        InspectionCheck check = switch (aspect) {
            case SWITCHES -> InspectionCheck.SWITCHES;
            case GUESTS -> InspectionCheck.GUESTS;
            default -> InspectionCheck.HARDWARE;
        };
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
                    check,
                    isCritical && aspect.isOfHardware() ? Cause.HARDWARE_FAULT : Cause.FAILING_PROBE,
                    host,
                    List.of(Words.of(aspect) + " of " + host),
                    host + ": " + finding.text(),
                    remedy);
        }
    }

    /** As in {@code validate}, it is no fault that a replicated VM stays: its host is patched with downtime. */
    private void addOtherVms(NodeId host, Set<VmId> replicated) {
        record Fate(boolean hasReplica, List<Acceptances.Entry> acceptedBy) {}
        OtherVms.outside(view, host).stream()
                .collect(Collectors.groupingBy(
                        vm -> new Fate(replicated.contains(vm), accepting(ObstacleKind.NOT_CLUSTERED, vm)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((fate, vms) -> add(
                        fate.hasReplica() ? Level.ADVICE : Level.WARNING,
                        InspectionCheck.OTHER_VMS,
                        ObstacleKind.NOT_CLUSTERED,
                        host,
                        vms,
                        Summaries.names(vms) + (vms.size() == 1 ? " is no role" : " are no roles")
                                + " of a Windows cluster, and would stop with " + host
                                + (fate.hasReplica() ? "" : prospects(host, vms)),
                        fate.hasReplica()
                                ? "accept that downtime, or make a planned failover in Hyper-V Manager before"
                                        + " the reboot"
                                : "move or shut down before the reboot; in a Windows cluster:"
                                        + " Add-ClusterVirtualMachineRole"));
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
                        InspectionCheck.REPLICATION,
                        isUnread ? Part.REPLICATION : finding.kind(),
                        vm.id(),
                        "the replication of " + vm.id() + ": " + finding.text(),
                        remedy.isEmpty()
                                ? "reverse replication in Hyper-V Manager, which overwrites the old copy"
                                : remedy);
            }
        }
    }
}
