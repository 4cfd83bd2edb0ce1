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
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A guest has really been down in each unplanned outage that is reported, as far as polls can show. An outage never
 * changes once it is right. {@link UptimeIsTrue} checks the opposite: that no
 * outage is left out or cut short.
 */
final class OutagesAreTrue extends Invariant {
    /** Hosts and the coordinator each poll every second. */
    private static final long POLLS = Duration.ofSeconds(2).toNanos();

    /** A host's log corrects only what is longer than those, at each end of an outage, and may end a poll early. */
    private static final long TOLERANCE = 2 * POLLS + Duration.ofSeconds(1).toNanos();

    /** A host whose polls are further apart does not vouch for the time between them. */
    private static final long SLOWEST_POLL = Duration.ofSeconds(5).toNanos();

    /** After a gap, a coordinator first fetches the hosts' logs. */
    private static final long SETTLING = Duration.ofSeconds(15).toNanos();

    /** A host's log may still move an end by less than a poll. */
    private static final long POLL = Duration.ofSeconds(1).toNanos();

    private static final long MOMENT = Duration.ofMillis(100).toNanos();
    private static final long LOOK_EVERY = 950_000_000L;
    private static final long ASK_EVERY = Duration.ofSeconds(20).toNanos();

    private final Checks.UptimeFigures uptime;

    /** By the moments at which they have changed. */
    private final Map<VmId, NavigableMap<Long, Work>> works = new TreeMap<>();

    private final Set<Checks.UptimeFigures.Outage> told = new LinkedHashSet<>();

    private long lookedAt;
    private long askedAt;

    /** Whether a guest works, and where it executes. */
    private record Work(boolean isWorking, Set<NodeId> hosts) {}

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
        NavigableMap<Long, Work> changes = works.computeIfAbsent(vm, _ -> new TreeMap<>());
        Work work = new Work(
                cluster.isWorking(vm), Set.copyOf(cluster.ledger().account(vm).hosts()));
        if (changes.isEmpty() || !changes.lastEntry().getValue().equals(work)) {
            changes.put(now, work);
            uptime.guestChanged(now);
        }
    }

    private void compareWithEarlier(Checks.UptimeFigures.Report report) {
        List<Checks.UptimeFigures.Outage> outages = report.outages();
        for (Checks.UptimeFigures.Outage earlier : List.copyOf(told)) {
            judges();
            if (outages.stream().noneMatch(later -> isSame(earlier, later))) {
                told.remove(earlier);
                broken(earlier + " was final, and has become "
                        + outages.stream().filter(earlier::overlaps).toList());
            }
        }
        outages.stream()
                .filter(outage -> outage.to() + SETTLING < report.until() && outage.to() - outage.from() >= POLL)
                .filter(outage -> isRight(outage, report))
                .forEach(told::add);
    }

    private boolean isRight(Checks.UptimeFigures.Outage outage, Checks.UptimeFigures.Report report) {
        return isWhole(outage, report)
                && namesItsHost(outage)
                && workingTime(outage.vm(), outage.from(), outage.to()) < Math.min(POLLS, outage.to() - outage.from());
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

    /** Returns the time between two polls of a host, whose log could be read, in which the guest worked there throughout. */
    private long seenWorking(Checks.UptimeFigures.Outage outage, NodeId host) {
        long sum = 0;
        NavigableSet<Long> polls = uptime.polls(host)
                .subSet(
                        outage.from(),
                        true,
                        Math.max(outage.from(), Math.min(outage.to(), uptime.heardUntil(host))),
                        true);
        for (long poll : polls) {
            long next = Objects.requireNonNullElse(polls.higher(poll), poll);
            if (next - poll <= SLOWEST_POLL
                    && workingTime(outage.vm(), poll, next, work -> work.hosts.contains(host)) == next - poll) {
                sum += next - poll;
            }
        }
        return sum;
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
        long worked = workingTime(outage.vm(), outage.from(), outage.to());
        if (worked <= TOLERANCE) {
            return;
        }
        long seen = cluster.world().machines().stream()
                .mapToLong(host -> seenWorking(outage, host.id()))
                .sum();
        if (!excuses(Excuse.RAN_UNSEEN, seen <= TOLERANCE)) {
            broken(outage + " is reported, but the guest worked for " + Journal.seconds(worked)
                    + " of that, and was seen for " + Journal.seconds(seen));
        }
    }
}
