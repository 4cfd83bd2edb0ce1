package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.placement.Choice;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.PlanChecker;
import io.drover.engine.placement.WhatIf;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.FailureImpact;
import io.drover.model.text.ByteCount;
import io.drover.model.text.Summaries;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Computes how many host failures the cluster has capacity for, and enforces {@code placement.spareHosts}. */
public final class SpareCapacity {

    /** Enough to try every single host of the largest cluster, in about a tenth of a second. See {@link WhatIf}. */
    private static final long THOROUGH = 100_000;

    /** An admission is decided on the event loop. */
    private static final long QUICK = 5_000;

    private static final int NODES_TRIED = 8;

    private SpareCapacity() {}

    /** Returns the worst loss of one host, of two and so on, up to the first that leaves VMs without room. */
    public static List<FailureImpact> worstLosses(ClusterView view) {
        return failovers(new Round(view)).worstUpTo(Limits.SPARE_HOSTS);
    }

    /** Returns the plans for the loss of any host. */
    public static WhatIf failovers(Round round) {
        return capacity(round, List.of(), THOROUGH);
    }

    /** Returns the loss of each site and each rack, by its name. */
    public static Map<String, FailureImpact> lossesOfPlaces(ClusterView view) {
        WhatIf plans = failovers(new Round(view));
        Map<String, FailureImpact> losses = new LinkedHashMap<>();
        view.settings()
                .placement()
                .racks()
                .places(view.nodes().keySet())
                .forEach((place, nodes) -> losses.put(place, plans.lossOf(nodes)));
        return losses;
    }

    /** Returns how the room that is to be kept falls short now, with the figures. */
    public static Optional<String> shortage(ClusterView view) {
        return shortage(new Round(view), List.of()).map(SpareCapacity::text);
    }

    /** Returns why a VM may not start on a node, with the figures. */
    public static Optional<String> objection(ClusterView view, VmRecord vm, NodeId node) {
        Round round = new Round(view);
        round.put(vm.assignedTo(node));
        return shortage(round, List.of())
                .map(loss -> "placement.spareHosts is "
                        + view.settings().placement().spareHosts() + ", and with this VM, " + text(loss));
    }

    /** Returns the chosen node if a start there leaves the spare room alone, else the best that does, else the chosen. */
    public static Choice.Chosen sparing(Round round, VmRecord vm, Choice.Chosen first) {
        return sparing(
                first,
                Choice.Chosen::target,
                chosen -> objection(round.view(), vm, chosen.target()).isEmpty(),
                barred -> Destinations.toStart(round, vm, barred, Optional.empty()) instanceof Choice.Chosen other
                        ? Optional.of(new Choice.Chosen(other.target(), "it preserves the spare capacity"))
                        : Optional.empty());
    }

    /**
     * Returns the first choice if its moves leave the spare room alone, else the best that does, else the first.
     *
     * @param moves of a choice, all to one node
     * @param without returns the best choice that takes nothing to these nodes
     */
    public static <T> T sparing(
            Round round,
            T first,
            Function<T, List<PlanChecker.Move>> moves,
            Function<Set<NodeId>, Optional<T>> without) {
        return sparing(
                first,
                choice -> moves.apply(choice).get(0).target(),
                choice -> allows(round, moves.apply(choice)),
                without);
    }

    private static <T> T sparing(
            T first, Function<T, NodeId> target, Predicate<T> spares, Function<Set<NodeId>, Optional<T>> without) {
        Set<NodeId> barred = new HashSet<>();
        for (Optional<T> next = Optional.of(first);
                next.isPresent() && barred.size() < NODES_TRIED;
                next = without.apply(barred)) {
            if (spares.test(next.get())) {
                return next.get();
            } else if (!barred.add(target.apply(next.get()))) {
                break;
            }
        }
        return first;
    }

    /** Returns whether moves that nothing forces leave the spare room alone, or what is left of it. */
    public static boolean allows(Round round, List<PlanChecker.Move> moves) {
        return shortage(round, moves)
                .filter(after -> shortage(round, List.of())
                        .filter(before -> !isWorse(after, before))
                        .isEmpty())
                .isEmpty();
    }

    private static boolean isWorse(FailureImpact one, FailureImpact other) {
        return one.nodes().size() == other.nodes().size()
                ? one.homelessMemory() > other.homelessMemory()
                : one.nodes().size() < other.nodes().size();
    }

    /** A disarmed cluster fails nothing over, so it keeps no room. */
    private static Optional<FailureImpact> shortage(Round round, List<PlanChecker.Move> moves) {
        int spare = round.view().settings().placement().spareHosts();
        if (spare == 0 || !round.isEnabled()) {
            return Optional.empty();
        }
        return capacity(round, moves, QUICK).worstUpTo(spare).stream()
                .filter(loss -> !loss.homeless().isEmpty())
                .findFirst();
    }

    private static String text(FailureImpact loss) {
        return "a failure of " + Summaries.names(loss.nodes()) + " would leave " + ByteCount.text(loss.homelessMemory())
                + " without capacity: "
                + Summaries.names(loss.homeless().stream().map(VmSpec::id).toList());
    }

    private static WhatIf capacity(Round round, List<PlanChecker.Move> moves, long placements) {
        Map<NodeId, Host> hosts = new LinkedHashMap<>();
        round.hosts().forEach(host -> hosts.put(host.id(), host));
        Set<VmId> moved = new HashSet<>();
        for (PlanChecker.Move move : moves) {
            hosts.computeIfPresent(move.source(), (id, host) -> host.without(move.vm()));
            hosts.computeIfPresent(move.target(), (id, host) -> host.with(move.vm()));
            moved.add(move.vm().id());
        }
        return new WhatIf(
                List.copyOf(hosts.values()),
                round.affinity(),
                node -> Objects.requireNonNull(hosts.get(node)).vms().stream()
                        .flatMap(name -> round.vm(name).stream())
                        // A VM that is about to move is counted on both hosts.
                        .filter(vm ->
                                moved.contains(vm.id()) || vm.phase().nodes().contains(node))
                        .filter(FailoverRules::isPlanned)
                        .map(vm -> vm.spec().atRest())
                        .toList(),
                placements);
    }
}
