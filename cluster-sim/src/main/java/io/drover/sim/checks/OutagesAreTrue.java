package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.kernel.Journal;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A guest has really been down in each unplanned outage that is reported, and an outage that was reported rightly never
 * changes. {@link UptimeIsTrue} checks the opposite: that no outage is left out or cut short.
 */
final class OutagesAreTrue extends Invariant {
    /** Hosts and the coordinator each poll every second. An outage that is off by more may still be corrected. */
    private static final long POLLS = Duration.ofSeconds(2).toNanos();

    /** An outage begins at the last confirmation, up to five seconds early, and its end waits for those polls. */
    private static final long TOLERANCE = Duration.ofSeconds(5).toNanos() + POLLS;

    /** After a gap, a coordinator first fetches the hosts' logs. */
    private static final long SETTLING = Duration.ofSeconds(15).toNanos();

    /** A host's log may still move an end by less than a poll. */
    private static final long POLL = Duration.ofSeconds(1).toNanos();

    /** Looks are further apart only where the simulator has skipped idle time, in which real hosts would have polled. */
    private static final long SKIP = Duration.ofSeconds(3).toNanos();

    private static final long MOMENT = Duration.ofMillis(100).toNanos();
    private static final long LOOK_EVERY = 950_000_000L;
    private static final long ASK_EVERY = Duration.ofSeconds(20).toNanos();

    private final Checks.UptimeFigures uptime;

    /** By the moments at which they have changed. */
    private final Map<VmId, NavigableMap<Long, Work>> works = new TreeMap<>();

    private final Set<Checks.UptimeFigures.Outage> told = new LinkedHashSet<>();

    /** The ends of the skipped times, by their beginnings. */
    private final NavigableMap<Long, Long> skips = new TreeMap<>();

    private long lookedAt;
    private long askedAt;

    /** Whether a guest works, where it executes, and the host whose agent sees it. */
    private record Work(boolean isWorking, Set<NodeId> hosts, Optional<NodeId> witness) {}

    OutagesAreTrue(SimCluster cluster, Checks.UptimeFigures uptime, Judgements judgements) {
        super("outages are true and final", cluster, judgements);
        this.uptime = uptime;
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        note(vm, cluster.world().kernel().now());
    }

    /** Nothing announces that a guest hangs or waits for its disks, so that is sampled. */
    @Override
    void poll(long now) {
        if (now - lookedAt > SKIP) {
            skips.put(lookedAt, now);
        }
        if (now - lookedAt >= LOOK_EVERY) {
            lookedAt = now;
            cluster.ledger().accounts().keySet().forEach(vm -> note(vm, now));
        }
        if (now - askedAt >= ASK_EVERY) {
            askedAt = now;
            uptime.report().ifPresent(this::compareWithEarlier);
        }
    }

    private void note(VmId vm, long now) {
        NavigableMap<Long, Work> changes = works.computeIfAbsent(vm, unused -> new TreeMap<>());
        Optional<NodeId> witness = cluster.ledger().account(vm).hosts().stream()
                .filter(uptime::isPolling)
                .findFirst();
        Work work = new Work(
                cluster.isWorking(vm), Set.copyOf(cluster.ledger().account(vm).hosts()), witness);
        if (changes.isEmpty() || !changes.lastEntry().getValue().equals(work)) {
            changes.put(now, work);
        }
    }

    private void compareWithEarlier(Checks.UptimeFigures.Report report) {
        List<Checks.UptimeFigures.Outage> outages = report.outages();
        for (Checks.UptimeFigures.Outage earlier : List.copyOf(told)) {
            judges();
            if (outages.stream().noneMatch(later -> isSame(earlier, later))) {
                told.remove(earlier);
                broken(earlier + " was reported rightly, and has become "
                        + outages.stream().filter(earlier::overlaps).toList());
            }
        }
        outages.stream()
                .filter(outage -> outage.to() + SETTLING < report.until()
                        && isWhole(outage, report)
                        && namesItsHost(outage)
                        && workingTime(outage.vm(), outage.from(), outage.to())
                                < Math.min(POLLS, outage.to() - outage.from()))
                .forEach(told::add);
    }

    private static boolean isSame(Checks.UptimeFigures.Outage earlier, Checks.UptimeFigures.Outage later) {
        return earlier.vm().equals(later.vm())
                && earlier.cause().equals(later.cause())
                && earlier.host().equals(later.host())
                && Math.abs(earlier.from() - later.from()) < POLL
                && Math.abs(earlier.to() - later.to()) < POLL;
    }

    /** Beside unknown time, a host's log may still show that the guest was down for longer. */
    private boolean isWhole(Checks.UptimeFigures.Outage outage, Checks.UptimeFigures.Report report) {
        return Stream.of(outage.from() - MOMENT, outage.to())
                .allMatch(from -> workingTime(outage.vm(), from, from + MOMENT) > 0
                        && !report.uptime(outage.vm(), from, from + MOMENT).isZero());
    }

    /** After several failovers without a coordinator, only the first host's log shows where the outage began. */
    private boolean namesItsHost(Checks.UptimeFigures.Outage outage) {
        Predicate<Work> isThere =
                work -> work.hosts.stream().anyMatch(host -> host.value().equals(outage.host()));
        return workingTime(outage.vm(), outage.from() - MOMENT, outage.from(), isThere) > 0;
    }

    private boolean isOverstated(Checks.UptimeFigures.Outage outage) {
        long skipped = skips.headMap(outage.to()).entrySet().stream()
                .mapToLong(skip -> workingTime(
                        outage.vm(), Math.max(outage.from(), skip.getKey()), Math.min(outage.to(), skip.getValue())))
                .sum();
        return skipped == 0 && workingTime(outage.vm(), outage.from(), outage.to()) > TOLERANCE;
    }

    private long workingTime(VmId vm, long from, long to) {
        return workingTime(vm, from, to, work -> true);
    }

    private long workingTime(VmId vm, long from, long to, Predicate<Work> counts) {
        NavigableMap<Long, Work> changes = works.getOrDefault(vm, new TreeMap<>());
        long sum = 0;
        for (Map.Entry<Long, Work> change : changes.headMap(to, false).entrySet()) {
            if (change.getValue().isWorking && counts.test(change.getValue())) {
                long end = Math.min(to, Objects.requireNonNullElse(changes.higherKey(change.getKey()), to));
                sum += Math.max(0, end - Math.max(from, change.getKey()));
            }
        }
        return sum;
    }

    @Override
    void conclude() {
        uptime.report().ifPresent(report -> {
            compareWithEarlier(report);
            report.outages().forEach(this::compareWithTruth);
        });
    }

    private void compareWithTruth(Checks.UptimeFigures.Outage outage) {
        judges();
        long knowable = workingTime(
                outage.vm(),
                outage.from(),
                outage.to(),
                work -> work.witness
                        .filter(host -> uptime.heardUntil(host) >= outage.to())
                        .isPresent());
        if (isOverstated(outage) && !excuses(Excuse.RAN_UNSEEN, knowable <= TOLERANCE)) {
            broken(outage + " is reported, but the guest worked for "
                    + Journal.seconds(workingTime(outage.vm(), outage.from(), outage.to())) + " of that");
        }
    }
}
