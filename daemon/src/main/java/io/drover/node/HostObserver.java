package io.drover.node;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.report.EndpointAnswer;
import io.drover.model.report.HostObservation;
import io.drover.model.report.ObservationOrder;
import io.drover.model.report.ObserverReport;
import io.drover.model.report.PracticeProbe;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.HostProbes;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the coordinator's {@link ObservationOrder}s. Runs on the node's loop.
 *
 * <p>Time is counted in ticks and not by the clock, so that a stall of this process is not taken for a host's silence.
 */
final class HostObserver {
    private static final Duration TICK = Duration.ofMillis(250);

    /** A share that is not reached for this long has had an outage, which the silent host may have shared. */
    private static final Duration SHARE_OUTAGE = Duration.ofSeconds(10);

    /** How much later than the share that host may return. A port without rapid spanning tree takes up to 50 s. */
    private static final Duration LATE_PORT = Duration.ofSeconds(60);

    /** A new coordinator names no host until it has the voters' reports. Beginning anew then would delay the failover. */
    private static final Duration KEPT_WITHOUT_ORDER = Duration.ofSeconds(1);

    private final Loop loop;
    private final HostProbes probes;
    private final ShareChecks shares;
    private final Supplier<LeaseTerms> terms;
    private final Runnable changed;
    private final Map<NodeId, Target> targets = new TreeMap<>();
    private final DiskUseChecks disks;
    private final PracticeProbes practice;
    private Map<NodeId, HostObservation> announced = Map.of();
    private Loop.@Nullable Repeated ticking;

    /** @param changed called when there is something new to report */
    HostObserver(Loop loop, HostProbes probes, ShareChecks shares, Supplier<LeaseTerms> terms, Runnable changed) {
        this.loop = loop;
        this.probes = probes;
        this.shares = shares;
        this.terms = terms;
        this.changed = changed;
        this.disks = new DiskUseChecks(loop, probes);
        this.practice = new PracticeProbes(loop, probes);
    }

    void offer(PracticeProbe probe) {
        practice.offer(probe);
    }

    /** Replaces the earlier orders. A host that is no longer named is soon forgotten. */
    void obey(List<ObservationOrder> orders) {
        if (orders.isEmpty() && targets.isEmpty()) {
            return;
        }
        targets.values()
                .forEach(target -> target.endsAt =
                        TimeOrder.earlier(target.endsAt, loop.instant().plus(KEPT_WITHOUT_ORDER)));
        for (ObservationOrder order : orders) {
            Target target = targets.get(order.node());
            if (target == null || target.order.incarnation() != order.incarnation()) {
                target = new Target(order);
                shares.checkAgain();
            }
            target.order = order;
            target.endsAt = Instant.MAX;
            targets.put(order.node(), target);
        }
        disks.check(orders);
        if (ticking == null) {
            ticking = loop.every(TICK, this::tick);
        }
    }

    private void tick() {
        targets.values().removeIf(target -> !loop.instant().isBefore(target.endsAt));
        if (targets.isEmpty() && ticking != null) {
            ticking.cancel();
            ticking = null;
        }
        targets.values().forEach(Target::tick);
        Map<NodeId, HostObservation> found = observations();
        if (!found.equals(announced)) {
            announced = found;
            changed.run();
        }
    }

    ObserverReport report() {
        return new ObserverReport(probes.ownEndpoints(), observations(), practice.answered(), practice.unanswered());
    }

    private Map<NodeId, HostObservation> observations() {
        Map<NodeId, HostObservation> found = new HashMap<>();
        targets.forEach((node, target) -> {
            if (target.endsAt.equals(Instant.MAX)) {
                found.put(node, target.observation());
            }
        });
        return found;
    }

    /** One silent host. */
    private final class Target {
        private final Instant since = loop.instant();
        private final EndpointProbes endpoints = new EndpointProbes(loop, probes);
        private final Map<String, Duration> unreachedFor = new HashMap<>();
        private final Map<String, Instant> lastOutage = new HashMap<>();
        private ObservationOrder order;
        private Instant endsAt = Instant.MAX;

        Target(ObservationOrder order) {
            this.order = order;
        }

        void tick() {
            endpoints.probe(order.endpoints(), TICK);
            Set<String> unreached = shares.notReachedSince(since);
            unreachedFor.keySet().retainAll(unreached);
            for (String share : unreached) {
                if (unreachedFor.merge(share, TICK, Duration::plus).compareTo(SHARE_OUTAGE) >= 0) {
                    lastOutage.put(share, loop.instant());
                }
            }
            lastOutage.values().removeIf(at -> at.plus(LATE_PORT).isBefore(loop.instant()));
        }

        HostObservation observation() {
            Set<String> interrupted = new HashSet<>(shares.notReachedSince(since));
            interrupted.addAll(lastOutage.keySet());
            return new HostObservation(
                    order.incarnation(),
                    order.endpoints().isEmpty() ? EndpointAnswer.NOT_ASKED : endpoints.answer(terms.get()),
                    interrupted,
                    order.vms().stream().collect(Collectors.toMap(VmSpec::id, vm -> disks.use(vm.id()))));
        }
    }
}
