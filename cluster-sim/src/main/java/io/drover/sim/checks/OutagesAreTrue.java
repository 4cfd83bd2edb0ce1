package io.drover.sim.checks;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.kernel.Journal;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A guest has really stopped in each outage that is reported, and has been down throughout an unplanned one, as far as
 * polls can show. An outage never changes once it is right. A role's loss that its new host has witnessed is an unplanned
 * outage. {@link UptimeIsTrue} checks that no other outage counts as uptime.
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

    /** A shorter loss of a role may pass for a live migration. */
    private static final long PLAIN_LOSS = Duration.ofSeconds(30).toNanos();

    private static final long MOMENT = Duration.ofMillis(100).toNanos();
    private static final long POLL_EVERY = 950_000_000L;
    private static final long ASK_EVERY = Duration.ofSeconds(20).toNanos();

    private static final Set<GuestEvent> SWITCH_OVER = EnumSet.of(
            GuestEvent.SWITCHES_OVER,
            GuestEvent.DEPARTED,
            GuestEvent.MOVED_AWAY_BY_WINDOWS,
            GuestEvent.MOVED_AWAY_BY_HAND);

    private final Checks.UptimeFigures uptime;

    /** By the moments at which they have changed. */
    private final Map<VmId, NavigableMap<Long, Work>> works = new TreeMap<>();

    private final Set<Checks.UptimeFigures.Outage> told = new LinkedHashSet<>();

    /** When each guest stopped or began anew, other than for the switch-over of a migration. */
    private final Map<VmId, NavigableSet<Long>> stops = new TreeMap<>();

    /** The roles that went down with their host or its cluster service, and are still down. */
    private final Map<VmId, Long> lostAt = new TreeMap<>();

    private final List<RoleLoss> losses = new ArrayList<>();

    /** When each host was found without a working agent. */
    private final Map<NodeId, NavigableSet<Long>> absences = new TreeMap<>();

    private long lookedAt;
    private long askedAt;

    /** Whether a guest works, and where it executes. */
    private record Work(boolean isWorking, Set<NodeId> hosts) {}

    /** A time in which a role was down by nobody's wish, until Windows started it on this host. */
    private record RoleLoss(VmId vm, long from, long to, NodeId backOn) {}

    OutagesAreTrue(SimCluster cluster, Checks.UptimeFigures uptime, Judgements judgements) {
        super("outages are true and final", cluster, judgements);
        this.uptime = uptime;
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        long now = cluster.world().kernel().now();
        boolean wasWorking = workingTime(vm, now - MOMENT, now) == MOMENT;
        note(vm, now);
        if (isExecuting && why == GuestEvent.STARTS) {
            // A guest that a fenced host still runs is replaced, and what it did meanwhile is lost.
            stops.computeIfAbsent(vm, _ -> new TreeSet<>()).add(now);
        }
        if (isExecuting) {
            Optional.ofNullable(lostAt.remove(vm))
                    .filter(_ -> why == GuestEvent.STARTED_BY_WINDOWS)
                    .ifPresent(since -> losses.add(new RoleLoss(vm, since, now, host)));
        } else if (!SWITCH_OVER.contains(why)) {
            stops.computeIfAbsent(vm, _ -> new TreeSet<>()).add(now);
            if (wasWorking && (why == GuestEvent.LOSES_HOST || why == GuestEvent.STOPPED_BY_WINDOWS)) {
                lostAt.put(vm, now);
            }
        }
    }

    /** Nothing announces that a guest hangs or waits for its disks, so that is sampled. */
    @Override
    void poll(long now) {
        if (now - lookedAt >= POLL_EVERY) {
            lookedAt = now;
            cluster.world().machines().stream()
                    .filter(host -> !host.agent().isResponsive())
                    .forEach(host -> absences.computeIfAbsent(host.id(), _ -> new TreeSet<>())
                            .add(now));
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
            report.outages().stream().filter(this::hasStopped).forEach(this::compareWithTruth);
            report.plannedOutages().forEach(this::hasStopped);
            losses.stream().filter(this::isWitnessed).forEach(loss -> compareWithReport(loss, report));
        });
    }

    /** Checks that the guest stopped in or just around an outage. No silence of an agent excuses the opposite. */
    @CanIgnoreReturnValue
    private boolean hasStopped(Checks.UptimeFigures.Outage outage) {
        judges();
        long from = outage.from() - TOLERANCE;
        long to = outage.to() + TOLERANCE;
        boolean hasStopped = to - from - workingTime(outage.vm(), from, to) >= POLL / 2
                || !stops.getOrDefault(outage.vm(), new TreeSet<>())
                        .subSet(from, to)
                        .isEmpty();
        // Nothing tells such a host from a dead one, for as long as it stays hidden.
        boolean isHidden = outage.cause().equals("host_lost")
                && cluster.world().machines().stream()
                        .anyMatch(host -> host.id().value().equals(outage.host()) && host.isUnguarded());
        if (!hasStopped && !excuses(Excuse.UNGUARDED, isHidden)) {
            broken(outage + " is reported, but the guest did not stop");
        }
        return hasStopped;
    }

    /** Returns whether the agent of the role's new host ran without a break, from well before the loss until well after. */
    private boolean isWitnessed(RoleLoss loss) {
        return loss.to - loss.from >= PLAIN_LOSS
                && loss.from > PLAIN_LOSS
                && loss.to + SETTLING < lookedAt
                && absences.getOrDefault(loss.backOn, new TreeSet<>())
                        .subSet(loss.from - PLAIN_LOSS, loss.to + SETTLING)
                        .isEmpty();
    }

    private void compareWithReport(RoleLoss loss, Checks.UptimeFigures.Report report) {
        judges();
        Duration unplanned = report.unplanned(loss.vm, loss.from, loss.to);
        if (unplanned.toNanos() < (loss.to - loss.from) / 2) {
            broken(loss.vm + " was lost from " + Journal.seconds(loss.from) + " to " + Journal.seconds(loss.to)
                    + ", when it started on " + loss.backOn + ", but has " + unplanned.toMillis()
                    + " ms of unplanned outage");
        }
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
