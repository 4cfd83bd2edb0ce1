package io.drover.engine.coordinator.health;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HealthFindings;
import io.drover.engine.coordinator.view.HealthFindings.HostDoubt;
import io.drover.engine.coordinator.view.HealthFindings.LostShare;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.LostDisks;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeMode;
import io.drover.model.node.ProbeStatus;
import io.drover.model.report.GuestReport;
import io.drover.model.settings.HealthPolicy;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Vitals;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Follows the views of one coordinator's term, and derives its {@link HealthFindings}. Not thread-safe. */
public final class HealthTracker {
    /** The share of a host's processors above which it is overloaded. */
    public static final double OVERLOADED = 0.85;

    /** The share above which it is avoided, and to which no balance fills it. */
    public static final double BUSY = 0.75;

    private static final double HALF_IDLE = 0.5;

    private final SharedOutages outages = new SharedOutages();
    private final Blame blame = new Blame();
    private final Improvements improvements = new Improvements();
    private final Streaks<NodeId> failingUnheard = new Streaks<>();
    private final Streaks<NodeId> suspected = new Streaks<>();
    private final Streaks<NodeId> closed = new Streaks<>();
    private final Streaks<NodeId> overloaded = new Streaks<>();
    private final Streaks<Ailment> ailing = new Streaks<>();
    private final Streaks<LostShare> lost = new Streaks<>();
    private final Streaks<VmId> cutOff = new Streaks<>();
    private final Streaks<HostDoubt> doubted = new Streaks<>();

    /** A guest that may have been without its storage needs time to recover, so its silence then counts anew. */
    private record Ailment(VmId vm, Vitals vitals, boolean mayLackStorage) {}

    /** Takes in the next view. */
    public HealthFindings seen(ClusterView view) {
        List<NodeView> hosts = view.nodes().values().stream()
                .filter(node -> !node.record().witness()
                        && NodeStates.isMember(node.record())
                        && NodeStates.isHeard(node, view.now()))
                .toList();
        List<NodeId> heavy = hosts.stream()
                .filter(host -> load(host) > OVERLOADED)
                .map(NodeView::id)
                .toList();
        HealthFindings found = new HealthFindings(
                suspicions(hosts, view),
                Set.of(),
                Set.of(),
                Map.of(),
                ailingSince(hosts, view),
                lost.are(lostShares(hosts), view.now()),
                cutOff.are(cutOffVms(hosts, view), view.now()),
                outages.seen(hosts),
                doubted.are(doubts(hosts), view.now()),
                busy(hosts),
                overloaded.are(heavy, view.now()),
                improvements.seen(hosts, view.now()),
                failingUnheard.are(failingUnheard(view), view.now()));
        return withBudget(hosts, view, found.withCommon(common(hosts, found)));
    }

    private Map<NodeId, ProbeStatus> suspicions(List<NodeView> hosts, ClusterView view) {
        Map<NodeId, String> evidence = new TreeMap<>(blame.seen(view));
        Set<NodeId> blamed = Set.copyOf(evidence.keySet());
        evidence.putAll(SlowStorage.of(hosts));
        Map<NodeId, ProbeStatus> suspicions = new HashMap<>();
        suspected.are(evidence.keySet(), view.now()).forEach((node, since) -> {
            boolean isDue = HealthPolicy.isOver(view.settings().health().emptyAfter(), since, view.now());
            if (!isDue && !blamed.contains(node) && view.now().isBefore(since.plus(SlowStorage.TOLERATED))) {
                return;
            }
            suspicions.put(
                    node,
                    new ProbeStatus(
                            "peers",
                            isDue ? HealthLevel.CRITICAL : HealthLevel.WARNING,
                            evidence.getOrDefault(node, ""),
                            since));
        });
        return suspicions;
    }

    /** Such a signal is a fault of the room, the storage or the probe, and the VMs would meet it again. */
    private static Set<String> common(List<NodeView> hosts, HealthFindings found) {
        Map<String, Set<NodeId>> showing = new HashMap<>();
        for (NodeView host : hosts) {
            for (ProbeStatus signal : HostHealth.signals(host, found)) {
                if (signal.level().compareTo(HealthLevel.CRITICAL) >= 0) {
                    showing.computeIfAbsent(signal.name(), _ -> new HashSet<>()).add(host.id());
                }
            }
        }
        showing.values().removeIf(nodes -> nodes.size() < 2 || 2 * nodes.size() <= hosts.size());
        return showing.keySet();
    }

    /**
     * Gives the budget to the worst hosts, and then to those that have it. A new coordinator does not know which those
     * are, but they have the fewest VMs left. A host that an operator has paused is closed anyway, and takes none of it.
     */
    private HealthFindings withBudget(List<NodeView> hosts, ClusterView view, HealthFindings found) {
        Function<NodeView, HealthLevel> level =
                host -> HostHealth.worst(host, found).map(ProbeStatus::level).orElse(HealthLevel.HEALTHY);
        List<NodeView> critical = hosts.stream()
                .filter(host -> level.apply(host).compareTo(HealthLevel.CRITICAL) >= 0)
                .toList();
        if (critical.isEmpty()) {
            return found.withClosedSince(closed.are(List.of(), view.now()));
        }
        Set<NodeId> beyond = critical.stream()
                .filter(host -> host.record().mode() == NodeMode.ACTIVE)
                .sorted(Comparator.comparing(level)
                        .reversed()
                        .thenComparing(host -> !closed.has(host.id()))
                        .thenComparingInt(host -> view.vms().on(host.id()).size()))
                .skip(view.settings().health().budget())
                .map(NodeView::id)
                .collect(Collectors.toSet());
        List<NodeId> within = critical.stream()
                .map(NodeView::id)
                .filter(node -> !beyond.contains(node))
                .toList();
        return found.with()
                .beyondBudget(beyond)
                .closedSince(closed.are(within, view.now()))
                .build();
    }

    private Map<VmId, Instant> ailingSince(List<NodeView> hosts, ClusterView view) {
        List<Ailment> found = new ArrayList<>();
        for (NodeView host : hosts) {
            Collection<GuestReport> suspects = host.abilities().disks().isEmpty()
                    ? host.heard().orElseThrow().ailing()
                    : host.heard().orElseThrow().report().guests();
            for (GuestReport guest : suspects) {
                view.vm(guest.vm())
                        .filter(vm ->
                                host.abilities().vitalsOf(vm.spec(), guest).isAiling())
                        .filter(vm -> vm.phase() instanceof Phase.Placed placed
                                && placed.owner().equals(host.id()))
                        .map(vm -> GuestResets.storageHindrance(host.abilities(), vm.spec())
                                .isPresent())
                        .ifPresent(
                                mayLackStorage -> found.add(new Ailment(guest.vm(), guest.vitals(), mayLackStorage)));
            }
        }
        Map<VmId, Instant> since = new LinkedHashMap<>();
        ailing.are(found, view.now()).forEach((ailment, at) -> since.put(ailment.vm(), at));
        return since;
    }

    /** Storage that all have lost comes back to one host after another, and the others get their whole wait. */
    private static List<VmId> cutOffVms(List<NodeView> hosts, ClusterView view) {
        return hosts.stream()
                .filter(owner -> owner.abilities().hasLostAnyStorage())
                .flatMap(owner ->
                        view.vms().placedOn(owner.id()).stream().flatMap(vm -> LostDisks.of(vm.spec(), owner).stream()))
                .filter(disks -> hosts.stream().anyMatch(disks::isReachedBy))
                .map(disks -> disks.vm().id())
                .toList();
    }

    private static List<NodeId> failingUnheard(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> !NodeStates.isHeard(node, view.now())
                        && SignsOfLife.health(node, view).compareTo(HealthLevel.CRITICAL) >= 0)
                .map(NodeView::id)
                .toList();
    }

    private static List<HostDoubt> doubts(List<NodeView> hosts) {
        List<HostDoubt> found = new ArrayList<>();
        hosts.forEach(host -> host.abilities().doubts().forEach(doubt -> found.add(new HostDoubt(host.id(), doubt))));
        return found;
    }

    private static List<LostShare> lostShares(List<NodeView> hosts) {
        List<LostShare> found = new ArrayList<>();
        hosts.forEach(host -> host.abilities().shares().forEach((share, reach) -> {
            if (reach.isLost()) {
                found.add(new LostShare(host.id(), share));
            }
        }));
        found.sort(Comparator.comparing(LostShare::node).thenComparing(LostShare::share));
        return found;
    }

    private static Set<NodeId> busy(List<NodeView> hosts) {
        boolean hasChoice =
                hosts.stream().anyMatch(host -> host.record().mode() == NodeMode.ACTIVE && load(host) < HALF_IDLE);
        return hosts.stream()
                .filter(host -> hasChoice && load(host) > BUSY)
                .map(NodeView::id)
                .collect(Collectors.toSet());
    }

    private static double load(NodeView host) {
        return host.heard().orElseThrow().guestLoad();
    }
}
