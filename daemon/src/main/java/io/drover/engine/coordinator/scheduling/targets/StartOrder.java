package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.CopyStates;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.coordinator.view.Whereabouts;
import io.drover.engine.placement.Choice;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestWait;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.ReadySign;
import io.drover.model.text.DurationText;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Holds a VM back until the VMs in its {@code startAfter} are ready. One that is off and not about to start holds
 * nobody.
 */
public final class StartOrder {

    private StartOrder() {}

    /** Returns which VM this one waits for, or empty if it may start. */
    public static Optional<String> awaited(Round round, VmSpec vm) {
        return vm.startAfter().stream()
                .flatMap(name -> round.vm(name).stream())
                .flatMap(other ->
                        unready(round, other).map(why -> "waiting for a dependency: " + other.id() + why).stream())
                .findFirst();
    }

    /**
     * Returns the VMs that a node waits to start again, and that may start now.
     *
     * @param cluster asked only if a VM waits
     */
    public static List<VmId> cleared(Supplier<ClusterView> cluster, NodeReport report) {
        List<VmId> waiting = report.guestsThat(guest -> guest.awaited().kind() == GuestWait.Kind.DEPENDENCIES);
        if (waiting.isEmpty()) {
            return waiting;
        }
        Round round = new Round(cluster.get());
        // Only a start from disk keeps the start order.
        List<VmId> suspended =
                report.guestsThat(guest -> guest.state() == GuestState.SAVED || guest.state() == GuestState.PAUSED);
        return waiting.stream()
                .filter(name -> round.vm(name)
                        .filter(vm -> suspended.contains(name)
                                ? CopyStates.allowResume(round.view(), vm)
                                : awaited(round, vm.spec()).isEmpty() && CopyStates.allowStart(round.view(), vm))
                        .isPresent())
                .toList();
    }

    /** Returns a VM that this one would wait for indefinitely. One that is only starting does not count. */
    public static Optional<VmId> stuckDependency(Round round, VmRecord vm) {
        Set<VmId> seen = new HashSet<>(Set.of(vm.id()));
        Deque<VmId> open = new ArrayDeque<>(vm.spec().startAfter());
        while (!open.isEmpty()) {
            VmRecord other = round.vm(open.remove()).orElse(null);
            if (other != null && seen.add(other.id()) && isAwaited(round, other)) {
                if (isStuck(round, other)) {
                    return Optional.of(other.id());
                }
                open.addAll(other.spec().startAfter());
            }
        }
        return Optional.empty();
    }

    private static boolean isStuck(Round round, VmRecord vm) {
        ClusterView view = round.view();
        if (isInPlannedFailover(round, vm)) {
            return false;
        } else if (vm.phase() instanceof Phase.Stopped) {
            return StartPolicy.restartHost(round, vm).isEmpty() && !hasHost(round, vm);
        }
        return vm.phase()
                .node()
                .flatMap(view::node)
                .filter(host -> !isAboutToLoseItsVms(host, view)
                        && host.guest(vm.id())
                                .filter(guest -> guest.awaited().isWaiting()
                                        && guest.awaited().kind() != GuestWait.Kind.DEPENDENCIES)
                                .isEmpty())
                .isEmpty();
    }

    /** Whether a VM without an owner may start, and a host can take it. */
    private static boolean hasHost(Round round, VmRecord vm) {
        Optional<NodeId> only = StartPolicy.onlyHost(round, vm);
        return (round.isEnabled() || StartPolicy.isAskedFor(round, vm.id()))
                && ShutdownRules.awaited(round, vm).isEmpty()
                && !Whereabouts.of(round.view(), vm.spec(), vm.phase().node()).isUnsure()
                && (round.memoryKept(vm.id()).isPresent()
                        || Destinations.toStart(round, vm, Set.of(), only) instanceof Choice.Chosen
                        || Destinations.lastResort(round, vm, only).isPresent());
    }

    /** Whether a VM does not run yet, and holds back those that start after it. */
    private static boolean isAwaited(Round round, VmRecord vm) {
        boolean isComing = vm.phase() instanceof Phase.Stopped
                ? StartPolicy.startsByItself(round, vm)
                : (vm.phase() instanceof Phase.Assigned || isAbsent(round.view(), vm)) && !waitsForItsHost(round, vm);
        return (isComing || isInPlannedFailover(round, vm) || isRestarting(round, vm)) && !vm.isBlockedByCopy();
    }

    /** Whether a VM is being shut down for a restart that somebody has asked for. */
    private static boolean isRestarting(Round round, VmRecord vm) {
        return vm.stopRequest()
                .flatMap(request -> round.operation(request.operation()))
                .filter(operation -> operation.isRestart() && !operation.state().isFinal())
                .isPresent();
    }

    /** Whether a VM is about to restart by a planned failover, although it may still be running. */
    private static boolean isInPlannedFailover(Round round, VmRecord vm) {
        return vm.desired() == DesiredState.RUNNING
                && vm.replica()
                        .underWay()
                        .filter(planned -> planned.stage() != PlannedFailover.Stage.CANCELLING)
                        .flatMap(planned -> vm.phase().node().flatMap(round::node))
                        .filter(host -> !NodeStates.isGone(host))
                        .isPresent();
    }

    private static Optional<String> unready(Round round, VmRecord vm) {
        if (isAwaited(round, vm)) {
            return Optional.of(" does not run yet");
        }
        return whyNotReady(round.view(), vm);
    }

    /** Returns why a VM that has started is not ready yet, worded to follow its name. */
    public static Optional<String> whyNotReady(ClusterView view, VmRecord vm) {
        return isWarmingUp(view, vm) ? Optional.of(whyNotReady(vm.spec())) : Optional.empty();
    }

    /**
     * Whether a VM should run, and no host has it. The last report of a host that may have died does not count. Nor
     * does a stop request, because the VM starts again after it.
     */
    private static boolean isAbsent(ClusterView view, VmRecord vm) {
        return vm.desired() == DesiredState.RUNNING
                && !vm.failed()
                && !vm.isKeptSaved()
                && vm.phase().nodes().stream()
                        .flatMap(node -> view.node(node).stream())
                        .filter(node -> !isAboutToLoseItsVms(node, view))
                        .flatMap(node -> node.guest(vm.id()).stream())
                        .allMatch(guest -> guest.state() == GuestState.OFF || guest.state() == GuestState.INCOMING);
    }

    /** In a disarmed cluster an agent may be away for any time, while its VMs run. */
    private static boolean isAboutToLoseItsVms(NodeView node, ClusterView view) {
        return node.record().fencing() != FencingState.CLEAR
                || (view.settings().failover().isEnabled(view.now())
                        && Suspicion.of(node, view).isPresent());
    }

    private static String whyNotReady(VmSpec vm) {
        if (vm.readyWhen().equals(ReadySign.NONE)) {
            return " has not run for " + DurationText.format(vm.readyAfter()) + " yet";
        }
        return " is not ready yet (readyWhen=" + vm.readyWhen() + ")";
    }

    /** After a power cut no coordinator has seen the start, so the node's word counts too. */
    private static boolean isWarmingUp(ClusterView view, VmRecord vm) {
        return view.findings().warmingUp().contains(vm.id())
                || vm.phase()
                        .node()
                        .flatMap(node -> Reports.guest(view, vm.id(), node))
                        .filter(GuestReport::isWarmingUp)
                        .isPresent();
    }

    /** A VM that is not failed over stays with its dead host, perhaps for good. */
    private static boolean waitsForItsHost(Round round, VmRecord vm) {
        return vm.spec().isUnleased()
                && !StartPolicy.isInReplicaFailover(round, vm.id())
                && vm.phase()
                        .node()
                        .flatMap(round::node)
                        .filter(NodeStates::isGone)
                        .isPresent();
    }

    /** Sorts VMs by importance, except that each comes after those of them that it starts after. */
    public static List<VmRecord> sorted(List<VmRecord> vms) {
        if (vms.size() < 2) {
            return new ArrayList<>(vms);
        }
        Map<VmId, VmRecord> left = new LinkedHashMap<>();
        vms.stream()
                .sorted(Comparator.comparing(VmRecord::spec, VmSpec.MOST_IMPORTANT_FIRST))
                .forEach(vm -> left.put(vm.id(), vm));
        List<VmRecord> sorted = new ArrayList<>();
        List.copyOf(left.keySet()).forEach(name -> moveWithDependencies(name, left, sorted));
        return sorted;
    }

    private static void moveWithDependencies(VmId name, Map<VmId, VmRecord> from, List<VmRecord> to) {
        VmRecord vm = from.remove(name);
        if (vm != null) {
            vm.spec().startAfter().forEach(other -> moveWithDependencies(other, from, to));
            to.add(vm);
        }
    }

    /** Returns the VMs that this one starts after, directly or through others. */
    public static Set<VmId> dependencies(ClusterView view, VmSpec vm) {
        return dependents(view, vm).keySet();
    }

    /** Returns the circle of VMs that would wait for each other if this one were stored, or empty if there is none. */
    public static Optional<String> circle(ClusterView view, VmSpec vm) {
        Map<VmId, VmId> dependents = dependents(view, vm);
        if (!dependents.containsKey(vm.id())) {
            return Optional.empty();
        }
        Deque<String> circle = new ArrayDeque<>();
        VmId each = vm.id();
        do {
            circle.push("starts after " + each);
            each = Objects.requireNonNull(dependents.get(each));
        } while (!each.equals(vm.id()));
        return Optional.of(vm.id() + " " + String.join(", which ", circle));
    }

    /** Returns each of a VM's dependencies with the VM that names it. */
    private static Map<VmId, VmId> dependents(ClusterView view, VmSpec vm) {
        Map<VmId, VmId> dependents = new HashMap<>();
        Deque<VmSpec> open = new ArrayDeque<>(List.of(vm));
        while (!open.isEmpty()) {
            VmSpec next = open.poll();
            for (VmId other : next.startAfter()) {
                if (dependents.putIfAbsent(other, next.id()) == null && !other.equals(vm.id())) {
                    view.vm(other).ifPresent(record -> open.add(record.spec()));
                }
            }
        }
        return dependents;
    }
}
