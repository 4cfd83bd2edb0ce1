package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.FailureImpact;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Plans the failovers that have not happened yet. No VM is promised a place for which others would have to move aside. Used by one thread. */
public final class WhatIf {

    /** The effort of each plan; see {@link Planner}. */
    private static final long EFFORT = 100_000;

    private static final Comparator<FailureImpact> WORST_FIRST = Comparator.comparingLong(
                    (FailureImpact loss) -> -loss.homelessMemory())
            .thenComparingLong(FailureImpact::memoryFree)
            .thenComparing(loss -> loss.nodes().toString());

    private final List<Host> hosts;
    private final List<Host> largestFirst;
    private final Affinity affinity;
    private final Function<NodeId, List<VmSpec>> restarted;
    private final long placements;

    /**
     * Prepares the plans.
     *
     * @param restarted returns the VMs that would restart elsewhere if a host failed
     * @param placements about how many VMs may be placed for each number of hosts; the largest hosts are tried first
     */
    public WhatIf(List<Host> hosts, Affinity affinity, Function<NodeId, List<VmSpec>> restarted, long placements) {
        this.hosts = hosts.stream().sorted(Layout.EMPTIEST_FIRST).toList();
        this.largestFirst = hosts.stream()
                .filter(host -> host.closed().isEmpty() || host.guests() > 0)
                .sorted(Comparator.comparingLong((Host host) -> -host.memoryTotal())
                        .thenComparingLong(Host::memoryFree)
                        .thenComparing(Host::id))
                .toList();
        this.affinity = affinity;
        this.restarted = restarted;
        this.placements = placements;
    }

    /** Returns the worst loss of one host, of two and so on, up to the first that leaves VMs without room. */
    public List<FailureImpact> worstUpTo(int count) {
        List<FailureImpact> worst = new ArrayList<>();
        for (int lost = 1; lost <= Math.min(count, largestFirst.size()); lost++) {
            worst.add(worst(lost));
            if (!worst.get(lost - 1).homeless().isEmpty()) {
                break;
            }
        }
        return worst;
    }

    /** Returns whether all VMs of a node would find a host. It words no obstacles, and so is quick. */
    public boolean placesAllOf(NodeId node) {
        return plan(List.of(node)).left().isEmpty();
    }

    /** Returns what the loss of these nodes would come to. */
    public FailureImpact lossOf(Collection<NodeId> nodes) {
        return loss(hosts.stream().filter(host -> nodes.contains(host.id())).toList());
    }

    /**
     * Where a VM would go.
     *
     * @param isBound whether its possible owners or the rules leave it no host, whatever the hosts have
     * @param rival a VM that fits nowhere, and could get this one's room if others moved aside or had to start after it
     */
    public record Prospect(Choice choice, boolean isBound, Optional<VmSpec> rival) {}

    /**
     * Returns where each VM of a node would go if it had to leave.
     *
     * @param rounds the plans of the coordinator if a VM is left out. They promise no host to a VM, but may cost one its place
     * @param preemptible the bytes that shutting lesser VMs down could free for a VM of a priority; the same holds for them
     */
    public Map<VmId, Prospect> prospectsOn(NodeId node, StartRounds rounds, ToLongFunction<Priority> preemptible) {
        Solution plan = plan(List.of(node));
        boolean mayChange = !plan.placed().isEmpty()
                && plan.left().stream().anyMatch(demand -> Placement.isPossible(demand, plan.hosts(), affinity));
        List<Solution> later = mayChange ? laterPlans(List.of(node), rounds) : List.of(plan);
        Map<VmId, Prospect> prospects = new HashMap<>();
        Map<Priority, Optional<VmSpec>> rivals = new EnumMap<>(Priority.class);
        plan.placed().forEach(placed -> {
            Optional<VmSpec> rival = rivals.computeIfAbsent(
                            placed.demand().priority(), own -> rival(plan, later.get(0), own, preemptible))
                    .or(() -> successor(placed.demand(), plan, later));
            Prospect prospect = new Prospect(new Choice.Chosen(placed.target(), ""), false, rival);
            placed.demand().group().movers().forEach(vm -> prospects.put(vm.id(), prospect));
        });
        for (Demand demand : plan.left()) {
            Fit fit = new Fit(demand.group(), plan.hosts(), affinity, Set.of());
            Choice nowhere = new Choice.Nowhere(plan.hosts().stream()
                    .filter(demand::allows)
                    .sorted(Comparator.comparing(Host::id))
                    .flatMap(host -> fit.refusal(host).stream())
                    .toList());
            Prospect prospect = new Prospect(nowhere, isBound(demand, plan.hosts()), Optional.empty());
            demand.group().movers().forEach(vm -> prospects.put(vm.id(), prospect));
        }
        return prospects;
    }

    private List<Solution> laterPlans(List<NodeId> lost, StartRounds rounds) {
        List<Host> rest = rest(lost);
        return rounds.plans(rest, demands(lost, rest));
    }

    private Optional<VmSpec> rival(Solution plan, Solution fuller, Priority own, ToLongFunction<Priority> preemptible) {
        return plan.left().stream()
                .filter(demand -> demand.priority().compareTo(own) < 0)
                .filter(demand -> demand.memory() <= roomFor(demand, plan) + preemptible.applyAsLong(demand.priority()))
                .filter(demand ->
                        !isBarred(demand, plan.hosts()) || !fuller.left().contains(demand))
                .map(Demand::first)
                .findFirst();
    }

    /** Returns a VM that this plan leaves out, and that a later one places while it leaves out this demand. */
    private static Optional<VmSpec> successor(Demand demand, Solution plan, List<Solution> later) {
        return later.stream()
                .filter(other -> other.left().contains(demand))
                .flatMap(other ->
                        plan.left().stream().filter(rival -> !other.left().contains(rival)))
                .map(Demand::first)
                .findFirst();
    }

    /** Returns the memory of all hosts together that is free, or planned for VMs that are less important. */
    private static long roomFor(Demand demand, Solution plan) {
        return free(plan)
                + plan.placed().stream()
                        .filter(placed -> placed.demand().priority().compareTo(demand.priority()) > 0)
                        .mapToLong(placed -> placed.demand().memory())
                        .sum();
    }

    private static long free(Solution plan) {
        long free = 0;
        for (Host host : plan.hosts()) {
            free += host.closed().isEmpty() ? Math.max(0, host.memoryFree()) : 0;
        }
        return free;
    }

    private boolean isBound(Demand demand, List<Host> rest) {
        List<VmSpec> bare = demand.group().movers().stream()
                .map(vm -> VmSpec.of(vm.id(), vm.memory()).withPossibleOwners(vm.possibleOwners()))
                .toList();
        Fit fit = new Fit(new PlacementGroup(bare, Set.of()), rest, affinity, Set.of());
        return rest.stream().noneMatch(host -> demand.allows(host) && fit.suits(host.cleaned()));
    }

    private FailureImpact worst(int count) {
        int[] chosen = IntStream.range(0, count).toArray();
        FailureImpact worst = null;
        Set<VmSpec> barred = new TreeSet<>(Comparator.comparing(VmSpec::id));
        long spent = 0;
        boolean isMore;
        do {
            List<Host> lost = IntStream.of(chosen).mapToObj(largestFirst::get).toList();
            FailureImpact loss = loss(lost);
            barred.addAll(loss.barred());
            worst = worst == null || WORST_FIRST.compare(loss, worst) < 0 ? loss : worst;
            // Copying the hosts for a plan costs about as much as placing one VM for every 32 of them.
            spent += lost.stream().mapToInt(Host::guests).sum() + hosts.size() / 32 + 1;
            isMore = advance(chosen);
        } while (isMore && spent < placements);
        return new FailureImpact(worst.nodes(), worst.homeless(), List.copyOf(barred), worst.memoryFree(), !isMore);
    }

    /** Steps to the next combination. Those among the first n hosts all come before any that includes a later one. */
    private boolean advance(int[] chosen) {
        for (int i = 0; i < chosen.length; i++) {
            if (chosen[i] + 1 < (i + 1 < chosen.length ? chosen[i + 1] : largestFirst.size())) {
                chosen[i]++;
                return true;
            }
            chosen[i] = i;
        }
        return false;
    }

    private FailureImpact loss(List<Host> lost) {
        List<NodeId> nodes = lost.stream().map(Host::id).sorted().toList();
        Solution plan = plan(nodes);
        List<VmSpec> homeless = new ArrayList<>();
        List<VmSpec> barred = new ArrayList<>();
        plan.left()
                .forEach(demand -> (isBarred(demand, plan.hosts()) ? barred : homeless)
                        .addAll(demand.group().movers()));
        return new FailureImpact(nodes, homeless, barred, free(plan), true);
    }

    private Solution plan(List<NodeId> lost) {
        List<Host> rest = rest(lost);
        return new Planner(rest, affinity, node -> List.of(), EFFORT).plan(demands(lost, rest));
    }

    private List<Host> rest(List<NodeId> lost) {
        List<Host> rest = new ArrayList<>(hosts);
        rest.removeIf(host -> lost.contains(host.id()));
        if (affinity.hasWideRules()) {
            hosts.stream()
                    .filter(host -> lost.contains(host.id()))
                    .flatMap(host -> remains(host).stream())
                    .forEach(rest::add);
        }
        return rest;
    }

    /** A group fails over without a member that cannot leave its host. */
    private List<Demand> demands(List<NodeId> lost, List<Host> rest) {
        List<VmSpec> vms = new ArrayList<>();
        lost.forEach(node -> vms.addAll(restarted.apply(node)));
        List<Demand> demands = new ArrayList<>();
        List<VmSpec> free = new ArrayList<>();
        for (VmSpec vm : vms) {
            if (vm.traits().pin().isPresent()) {
                demands.add(new Demand(PlacementGroup.of(vm), Set.of(), Set.of()));
            } else {
                free.add(vm);
            }
        }
        demands.addAll(Demand.of(free, rest, affinity));
        return demands;
    }

    /** A VM that stays with its lost host still keeps others out of that rack or site. */
    private Optional<Host> remains(Host lost) {
        Host left = lost.closedFor("is lost");
        for (VmSpec vm : restarted.apply(lost.id())) {
            left = vm.traits().pin().isEmpty() ? left.without(vm) : left;
        }
        return Optional.of(left)
                .filter(host -> host.vms().stream()
                        .anyMatch(vm -> !affinity.wideRules(vm).isEmpty()));
    }

    /** Returns whether more room on the remaining hosts would not help. */
    private boolean isBarred(Demand demand, List<Host> rest) {
        Fit fit = new Fit(demand.group(), rest, affinity, Set.of());
        return rest.stream().anyMatch(host -> host.closed().isEmpty())
                && rest.stream().noneMatch(host -> demand.allows(host) && fit.suits(host));
    }
}
