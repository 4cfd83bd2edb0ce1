package io.drover.api.notify;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultGroup;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which faults a target has yet to hear about. Has no input, output or clock; for one thread. */
final class FaultTracker {
    /** Bounds the messages, what waits for a target that is down, and what is stored. */
    static final int OF_A_KIND_MAX = 50;

    /** How long the message about a failed host waits for the outcome of its failover. */
    private static final Duration FAILOVER_WAIT = Duration.ofMinutes(2);

    /** The same for roles. Windows waits four minutes for a silent node, and the news stops waiting for it after five. */
    private static final Duration WINDOWS_FAILOVER_WAIT = Duration.ofMinutes(6);

    /** How long further news of a host waits for an administrator's decision, and for the failover that was ordered. */
    private static final Duration DECISION_WAIT = Duration.ofMinutes(10);

    /** An election is no news by itself: the next coordinator reports the failed host. */
    private static final Duration ELECTION_WAIT = Duration.ofSeconds(45);

    private static final Set<FaultKind> PREVENT_FAILOVERS = EnumSet.of(FaultKind.DISARMED, FaultKind.NO_QUORUM);

    /** What a forced quorum brings, from its first half to the return of the lost host. */
    private static final Set<FaultKind> OF_FORCING =
            EnumSet.of(FaultKind.NO_QUORUM, FaultKind.QUORUM_FORCED, FaultKind.FENCING_ON_HOLD);

    private final Duration after;
    private final Predicate<Fault> isWanted;

    /** Since when each fault has differed from what the target was told. */
    private final Map<String, Instant> differsSince = new HashMap<>();

    /** Stays until it is told, so that a fault that passes while the target is down is not lost. */
    private final Map<String, Fault> waiting = new LinkedHashMap<>();

    /** What to tell now. */
    record News(List<Fault> begun, List<Fault> over) {
        /** Returns those of the faults that are over whose end is worth telling. */
        List<Fault> ended() {
            return over.stream().filter(fault -> fault.kind().hasEnd()).toList();
        }

        boolean isEmpty() {
            return begun.isEmpty() && over.isEmpty();
        }
    }

    /** Creates a tracker that ignores changes that last less than this. */
    FaultTracker(Duration after, Predicate<Fault> isWanted) {
        this.isWanted = isWanted;
        this.after = after;
    }

    /**
     * Takes one look at the cluster.
     *
     * @param delay how much longer than usual a change must last
     * @param told the faults that the target takes to be present, by key
     */
    News poll(Instant now, Duration delay, List<Fault> seen, Map<String, Fault> told) {

        waiting.values().removeIf(fault -> !isNews(fault, told));
        List<Fault> gone = gone(seen, told);
        Set<String> differing = Stream.concat(seen.stream().filter(fault -> isNews(fault, told)), gone.stream())
                .map(Fault::key)
                .collect(Collectors.toSet());
        differsSince.keySet().retainAll(differing);
        differing.forEach(key -> differsSince.putIfAbsent(key, now));

        Instant time = now.minus(delay);
        boolean mayFailOver = seen.stream().noneMatch(fault -> PREVENT_FAILOVERS.contains(fault.kind()));
        Optional<String> undecided = undecidedHost(seen, gone, time);
        boolean awaitsFailover = undecided.isPresent();
        for (FaultGroup group : FaultGroup.of(seen)) {
            if (undecided.filter(host -> followsFromLoss(group, host)).isPresent()) {
                continue;
            }
            List<Fault> untold =
                    group.all().filter(fault -> isNews(fault, told)).toList();
            FaultKind kind = group.lead().kind();
            boolean awaitsWindows = group.all().anyMatch(fault -> fault.cause() == Cause.WINDOWS_FAILOVER);
            if (kind == FaultKind.NODE_DOWN || kind == FaultKind.FAILOVER || awaitsWindows) {
                // All that follows from a failed host goes into one message.
                Duration least = awaitsWindows ? windowsWait(group) : hostWait(group, told, mayFailOver);
                if (lasting(untold, least, time).isEmpty()) {
                    awaitsFailover |= !untold.isEmpty();
                } else {
                    enqueue(untold, told);
                }
            } else if (group.isFailedUpdate() || group.lead().cause() == Cause.VOLUME_WITHOUT_ACCESS) {
                // A failed update or a lost volume has several effects within seconds, which go into one message.
                enqueue(lasting(untold, Duration.ZERO, time).isEmpty() ? List.of() : untold, told);
            } else {
                enqueue(lasting(untold, kind == FaultKind.NO_COORDINATOR ? ELECTION_WAIT : Duration.ZERO, time), told);
            }
        }
        // A failed host hides the earlier problems of its VMs, which is not worth a message of its own.
        List<Fault> over = awaitsFailover ? List.of() : ended(gone, time);
        return new News(
                List.copyOf(waiting.values()),
                Stream.concat(over.stream(), gone.stream().filter(this::endsWithFailover))
                        .distinct()
                        .toList());
    }

    /**
     * Returns the lost one of two hosts, while the administrator forces quorum and orders the failover that the target has
     * been asked about. Those steps are no news; their result is.
     */
    private Optional<String> undecidedHost(List<Fault> seen, List<Fault> gone, Instant now) {
        List<Fault> results = seen.stream()
                .filter(fault ->
                        fault.kind() == FaultKind.FAILOVER && !fault.cause().isInProgress())
                .toList();
        return gone.stream()
                .filter(question -> question.remedy() == FaultRemedy.FORCE_QUORUM_FOR_REPLICAS)
                .filter(question ->
                        lasting(List.of(question), DECISION_WAIT, now).isEmpty())
                .flatMap(question -> question.nodes().stream())
                .map(NodeId::value)
                .filter(host -> seen.stream()
                        .anyMatch(fault -> OF_FORCING.contains(fault.kind())
                                || (fault.kind() == FaultKind.NODE_DOWN
                                        && fault.subject().equals(host))))
                .filter(host -> lasting(results, Duration.ZERO, now).stream()
                        .noneMatch(result -> result.host().equals(host)))
                .findFirst();
    }

    private static boolean followsFromLoss(FaultGroup group, String host) {
        return OF_FORCING.contains(group.lead().kind()) || group.lead().host().equals(host);
    }

    /** The return of a lost host ends a forced quorum within seconds, which is one message. */
    private List<Fault> ended(List<Fault> gone, Instant now) {
        List<Fault> ofReturn = gone.stream()
                .filter(fault -> fault.kind() == FaultKind.NODE_DOWN || fault.kind() == FaultKind.QUORUM_FORCED)
                .toList();
        boolean isForced = ofReturn.stream().anyMatch(fault -> fault.kind() == FaultKind.QUORUM_FORCED);
        return isForced && lasting(ofReturn, Duration.ZERO, now).size() < ofReturn.size()
                ? List.of()
                : lasting(gone, Duration.ZERO, now);
    }

    private Duration hostWait(FaultGroup group, Map<String, Fault> told, boolean mayFailOver) {
        // Confirming that the host is off turns unmonitored VMs into ones that are down, which is no news.
        boolean wasAsked = !isNews(group.lead(), told)
                && group.undecidedVms() > 0
                && told.values().stream().anyMatch(fault -> fault.cause() == Cause.DECISION_NEEDED);
        if (wasAsked || group.lead().cause() == Cause.REPLICA_FAILOVER) {
            return DECISION_WAIT;
        }
        return mayFailOver && group.all().anyMatch(FaultTracker::isFailingOver) ? FAILOVER_WAIT : Duration.ZERO;
    }

    /** The message that tells a failover also ends the earlier problems of that host's VMs. */
    private boolean endsWithFailover(Fault gone) {
        return (gone.kind() == FaultKind.VM_DOWN || gone.kind() == FaultKind.VM_UNMONITORED)
                && waiting.values().stream()
                        .anyMatch(news -> news.kind() == FaultKind.FAILOVER
                                && gone.nodes().containsAll(news.nodes()));
    }

    /** A fault is told again when it turns critical, and a failover when it has finished. */
    private boolean isNews(Fault fault, Map<String, Fault> told) {
        return isWanted.test(fault)
                && !fault.isPlanned()
                && Stream.ofNullable(told.get(fault.key()))
                        .allMatch(before -> (fault.isCritical() && !before.isCritical())
                                || (before.cause().isInProgress()
                                        && !fault.cause().isInProgress()));
    }

    private List<Fault> gone(List<Fault> seen, Map<String, Fault> told) {
        boolean isIncomplete = seen.stream()
                .anyMatch(fault -> fault.kind() == FaultKind.NO_COORDINATOR || fault.cause() == Cause.TOO_MANY);
        Set<String> present = seen.stream().filter(isWanted).map(Fault::key).collect(Collectors.toSet());
        return isIncomplete
                ? List.of()
                : told.values().stream()
                        .filter(fault -> !present.contains(fault.key()))
                        .toList();
    }

    /** A cluster without a coordinator cannot react to anything else, so that news does not wait for Windows. */
    private static Duration windowsWait(FaultGroup group) {
        return group.all().anyMatch(fault -> fault.kind() == FaultKind.NO_COORDINATOR)
                ? ELECTION_WAIT
                : WINDOWS_FAILOVER_WAIT;
    }

    private static boolean isFailingOver(Fault fault) {
        return switch (fault.kind()) {
            case NODE_DOWN -> fault.cause() != Cause.HOST_DOWN && !fault.vms().isEmpty();
            case VM_DOWN -> fault.cause() == Cause.HOST_DOWN;
            default -> fault.cause() == Cause.IN_PROGRESS;
        };
    }

    /** Returns the faults whose change has lasted as long as usual, and at least the given time. */
    private List<Fault> lasting(List<Fault> faults, Duration least, Instant now) {
        Instant latest = now.minus(TimeOrder.longer(after, least));
        return faults.stream()
                .filter(fault -> !differsSince.getOrDefault(fault.key(), now).isAfter(latest))
                .toList();
    }

    private void enqueue(List<Fault> faults, Map<String, Fault> told) {
        for (Fault fault : faults) {
            if (told.containsKey(fault.key())
                    || count(fault.kind(), told) + count(fault.kind(), waiting) < OF_A_KIND_MAX) {
                waiting.put(fault.key(), fault);
            }
        }
    }

    private static long count(FaultKind kind, Map<String, Fault> faults) {
        return faults.values().stream().filter(fault -> fault.kind() == kind).count();
    }

    /** Starts the wait anew for faults that have been told. */
    void told(News news) {

        Stream.concat(news.begun().stream(), news.over().stream()).forEach(fault -> differsSince.remove(fault.key()));
    }

    /** Forgets everything, because another agent tells the target. */
    void clear() {
        differsSince.clear();
        waiting.clear();
    }
}
