package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.node.HealthLevel;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Finds a few moves that unload processors or grant wishes, and then a few that even out the share of memory in use. Each of those takes a
 * VM from the fullest host to the emptiest that suits it at least as well. A host either gives or takes, so the moves
 * can run in any order, and a VM moves once. VMs that an enforced rule keeps together stay. Used by one thread, for one
 * plan.
 */
public final class Balancer {
    /** Hosts whose shares of memory in use differ by no more than this are even. */
    public static final double TOLERANCE = 0.10;

    /** The most moves in a plan. */
    public static final int MOVES_MAX = 20;

    /** A move must narrow the difference of two shares by this much. */
    private static final double LEAST_GAIN = 0.005;

    /** The search ends after this many moves that are not allowed. */
    private static final int REFUSED_MAX = 40;

    private static final Comparator<Host> EMPTIEST_FIRST =
            Comparator.comparingDouble(Balancer::use).thenComparing(Host::id);

    private final List<Host> hosts = new ArrayList<>();
    private final List<Host> closed;
    private final Affinity affinity;
    private final Function<NodeId, List<VmSpec>> movable;
    private final Predicate<List<PlanChecker.Move>> isAllowed;
    private final List<Shift> shifts = new ArrayList<>();
    private int refused;

    /**
     * A planned move.
     *
     * @param why its wish, if any, and the shares before and after it
     */
    public record Shift(PlanChecker.Move move, String why) {}

    /**
     * Prepares a plan.
     *
     * @param all closed hosts are left alone
     * @param movable returns the VMs on a host that can migrate live now
     * @param isAllowed judges all moves so far together; it may be slow
     */
    public Balancer(
            List<Host> all,
            Affinity affinity,
            Function<NodeId, List<VmSpec>> movable,
            Predicate<List<PlanChecker.Move>> isAllowed) {
        all.stream()
                .filter(host -> host.closed().isEmpty())
                .sorted(EMPTIEST_FIRST)
                .forEach(hosts::add);
        this.closed = all.stream().filter(host -> host.closed().isPresent()).toList();
        this.affinity = affinity;
        this.movable = movable;
        this.isAllowed = isAllowed;
    }

    /** Plans the moves that take VMs to hosts that they would rather be on. Call it before {@link #plan}, if at all. */
    public void grantWishes() {
        for (NodeId node : hosts.stream().map(Host::id).toList()) {
            movable.apply(node).stream()
                    .filter(vm -> Placement.hasPreferences(vm, affinity) && !affinity.isGrouped(vm.id()))
                    .filter(vm -> host(node).vms().contains(vm.id()))
                    .sorted(VmSpec.MOST_IMPORTANT_FIRST)
                    .forEach(vm -> grantWish(vm, host(node)));
        }
    }

    private void grantWish(VmSpec vm, Host source) {
        if (shifts.size() == MOVES_MAX || has(PlanChecker.Move::target, source)) {
            return;
        }
        // One that never fails back moves only for its rules.
        VmSpec wishing = vm.failback() == FailbackMode.NONE ? vm.withPreferredOwners(List.of()) : vm;
        Placement.better(PlacementGroup.of(wishing), source.id(), all(), affinity).stream()
                .filter(target -> !has(PlanChecker.Move::source, target))
                .filter(target -> mayAdd(new PlanChecker.Move(vm, source.id(), target.id())))
                .findFirst()
                .ifPresent(target -> shift(vm, source, target, "it suits its rules or its preferred owners better; "));
    }

    /**
     * Plans one move away from a host whose processors are overloaded, to a host that suits the VM at least as well.
     *
     * @param vms the VMs whose move would help, best first
     * @param why the reason, ending in a semicolon and a space
     */
    public void unload(NodeId node, List<VmSpec> vms, String why) {
        Optional<Host> open =
                hosts.stream().filter(host -> host.id().equals(node)).findFirst();
        if (open.isEmpty() || shifts.size() == MOVES_MAX || has(PlanChecker.Move::target, open.get())) {
            return;
        }
        Host source = open.get();
        for (VmSpec vm : vms) {
            Optional<Host> found = hosts.stream()
                    .filter(target -> !target.id().equals(node) && !affinity.isGrouped(vm.id()))
                    .filter(target -> target.health() == HealthLevel.HEALTHY && !has(PlanChecker.Move::source, target))
                    .filter(target -> suits(vm, source, target))
                    .filter(target -> mayAdd(new PlanChecker.Move(vm, node, target.id())))
                    .findFirst();
            if (found.isPresent()) {
                shift(vm, source, found.get(), why);
                return;
            }
        }
    }

    private Host host(NodeId node) {
        return hosts.stream().filter(host -> host.id().equals(node)).findFirst().orElseThrow();
    }

    /** Returns the moves. Call it once. */
    public List<Shift> plan() {
        Set<NodeId> spent = new HashSet<>();
        for (int i = hosts.size() - 1; i > 0 && shifts.size() < MOVES_MAX; i--) {
            Host source = hosts.get(i);
            if (spent.contains(source.id())) {
                continue;
            }
            if (!has(PlanChecker.Move::target, source) && relieve(source)) {
                i = hosts.size();
            } else {
                spent.add(source.id());
            }
        }
        return List.copyOf(shifts);
    }

    /** Whether any move has been planned so far. */
    public boolean hasMoves() {
        return !shifts.isEmpty();
    }

    /** Whether the hosts are even, after the moves planned so far. */
    public boolean isEven() {
        return gap() <= TOLERANCE;
    }

    /** Returns the difference between the greatest and the least share in use, after the moves planned so far. */
    public double gap() {
        return hosts.isEmpty() ? 0 : use(hosts.getLast()) - use(hosts.get(0));
    }

    /** Returns the least and the greatest share in use, after the moves planned so far. */
    public String range() {
        return hosts.isEmpty() ? "unknown" : percent(hosts.get(0)) + " to " + percent(hosts.getLast());
    }

    /** Plans one move away from a host, and returns false if none is worth it. */
    private boolean relieve(Host source) {
        List<VmSpec> vms = movable.apply(source.id()).stream()
                .filter(vm -> source.vms().contains(vm.id()) && !affinity.isGrouped(vm.id()))
                .toList();
        for (Host target : hosts) {
            double gap = use(source) - use(target);
            if (gap <= TOLERANCE) {
                break;
            }
            if (target.health() != HealthLevel.HEALTHY || has(PlanChecker.Move::source, target)) {
                continue;
            }
            ToDoubleFunction<VmSpec> left = vm -> gap - share(vm.memory(), source) - share(vm.memory(), target);
            Optional<VmSpec> best = vms.stream()
                    // A large VM must not just turn the difference around.
                    .filter(vm -> gap - left.applyAsDouble(vm) >= LEAST_GAIN && left.applyAsDouble(vm) >= -gap / 2)
                    .filter(vm -> suits(vm, source, target))
                    .sorted(Comparator.comparingDouble((VmSpec vm) -> Math.abs(left.applyAsDouble(vm)))
                            .thenComparing(VmSpec.MOST_IMPORTANT_FIRST.reversed()))
                    .filter(vm -> mayAdd(new PlanChecker.Move(vm, source.id(), target.id())))
                    .findFirst();
            if (best.isPresent()) {
                shift(best.get(), source, target, "");
                return true;
            }
        }
        return false;
    }

    private boolean mayAdd(PlanChecker.Move move) {
        boolean may = refused < REFUSED_MAX
                && isAllowed.test(Stream.concat(shifts.stream().map(Shift::move), Stream.of(move))
                        .toList());
        refused += may ? 0 : 1;
        return may;
    }

    private boolean suits(VmSpec vm, Host source, Host target) {
        Preferences preferences = new Preferences(PlacementGroup.of(vm), all(), affinity);
        return Placement.preferenceRank(vm, target.id()) <= Placement.preferenceRank(vm, source.id())
                && preferences.softRulePenalty(target) <= preferences.softRulePenalty(source)
                && Placement.objections(vm, all(), affinity).apply(target).isEmpty();
    }

    /** Only rules about racks and sites look at other hosts. */
    private List<Host> all() {
        return affinity.hasWideRules()
                ? Stream.concat(hosts.stream(), closed.stream()).toList()
                : hosts;
    }

    private void shift(VmSpec vm, Host source, Host target, String why) {
        Host lighter = source.without(vm);
        Host heavier = target.with(vm);
        shifts.add(new Shift(
                new PlanChecker.Move(vm, source.id(), target.id()),
                why + "memory use of " + source.id() + " " + percent(source) + " -> " + percent(lighter) + ", of "
                        + target.id() + " " + percent(target) + " -> " + percent(heavier)));
        hosts.replaceAll(
                host -> host.id().equals(source.id()) ? lighter : host.id().equals(target.id()) ? heavier : host);
        hosts.sort(EMPTIEST_FIRST);
    }

    private boolean has(Function<PlanChecker.Move, NodeId> role, Host host) {
        return shifts.stream().map(Shift::move).map(role).anyMatch(host.id()::equals);
    }

    private static double use(Host host) {
        return 1 - share(host.memoryFree(), host);
    }

    private static double share(long bytes, Host host) {
        return (double) bytes / Math.max(1, host.memoryTotal());
    }

    private static String percent(Host host) {
        return Math.round(use(host) * 100) + " %";
    }
}
