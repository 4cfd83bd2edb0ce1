package io.drover.engine.history;

import io.drover.model.TimeOrder;
import io.drover.model.event.OutageCause;
import io.drover.model.history.GuestRun;
import io.drover.model.history.LostGuest;
import io.drover.model.windows.WindowsCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Resolves the time in which no coordinator saw a VM. It becomes uptime only where a host saw the guest running. The
 * rest is downtime if there is evidence that the guest stopped, and stays unknown otherwise. Not thread-safe.
 */
final class UnseenTime {
    /** A planned stop that is found after a gap up to this length counts from its start: an election takes seconds. */
    static final Duration SHORT = Duration.ofMinutes(1);

    /** How far a host's and a coordinator's times for one change may differ, by their clocks and unwritten data. */
    static final Duration TOLERANCE = Duration.ofSeconds(15);

    private static final Duration MOMENT = Duration.ofSeconds(1);

    /** What a host finds whose guest has left it live, if it polls during the switch-over, or only after its next boot. */
    private static final Set<OutageCause> LIKE_A_MIGRATION =
            Set.of(OutageCause.PAUSED, OutageCause.STOPPED, OutageCause.CRASHED, OutageCause.HOST_LOST);

    private static final Set<OutageCause> OFF = Set.of(OutageCause.CRASHED, OutageCause.NOT_STARTED);
    private static final Set<OutageCause> IN_MEMORY = Set.of(OutageCause.PAUSED, OutageCause.HUNG, OutageCause.STORAGE);

    private final PeriodMap<DownReason> down;
    private final List<LostGuest> losses;
    private final NavigableMap<Instant, String> signsOfLife;
    private final PeriodMap<Boolean> running = new PeriodMap<>();
    private final PeriodMap<Boolean> doubtful = new PeriodMap<>();
    private final NavigableMap<Instant, GuestRun> byEnd = new TreeMap<>();

    /** The host of each run, by its start. */
    private final Map<Instant, String> starts = new HashMap<>();

    /** How early each run that was found after a time without polls may have begun, by its first poll. */
    private final Map<Instant, Instant> earliestStarts = new HashMap<>();

    /** Since when a host had seen the guest off, by the start of the run that followed there. */
    private final Map<Instant, Instant> offSince = new HashMap<>();

    /** Why a VM was down until a start that a coordinator heard of late, by the time of that start. */
    private final Map<Instant, DownReason> downUntilStart = new HashMap<>();

    /**
     * Prepares to resolve one VM's timeline.
     *
     * @param down has no value where the VM was up; {@link #resolve} changes it
     * @param losses when Windows or the cluster gave the VM's host up
     * @param signsOfLife until when each of its hosts was known to run, in each time without reports
     * @param runs the VM's runs on all hosts; they may overlap
     */
    UnseenTime(
            PeriodMap<DownReason> down,
            List<LostGuest> losses,
            NavigableMap<Instant, String> signsOfLife,
            List<GuestRun> runs) {
        this.signsOfLife = signsOfLife;
        this.down = down;
        this.losses = losses;
        for (GuestRun run : runs) {
            Instant end = run.until();
            (run.mayBeOfCopy() ? doubtful : running).put(run.since(), end, true);
            run.earliestStart().ifPresent(start -> earliestStarts.put(run.since(), start));
            starts.put(run.since(), run.host());
            run.offSince().filter(_ -> !run.mayBeOfCopy()).ifPresent(since -> offSince.put(run.since(), since));
            if (run.end().isPresent() && !run.mayBeOfCopy() && !isOfLeftover(run, runs)) {
                byEnd.put(end, run);
            }
        }
    }

    /** Returns whether a host has only found a guest down after a gap in its polls, while the VM ran on another. */
    private static boolean isOfLeftover(GuestRun run, List<GuestRun> all) {
        return run.since().plus(MOMENT).isAfter(run.until())
                && all.stream()
                        .anyMatch(other -> !other.host().equals(run.host())
                                && other.end().isEmpty()
                                && other.since().plus(MOMENT).isBefore(other.until())
                                && other.since().isBefore(run.since()));
    }

    void resolve() {
        unknown().forEach(this::removeOutageAfterStart);
        running.parts().forEach(run -> contradictedBy(run).forEach(part -> down.remove(part.from(), part.to())));
        unknown().forEach(this::resolve);
        doubtful.parts()
                .forEach(run ->
                        contradictedBy(run).forEach(part -> down.put(part.from(), part.to(), DownReason.UNKNOWN)));
    }

    /** A coordinator may take a working guest for down, because records and reports lag behind. */
    private List<PeriodMap.Part<DownReason>> contradictedBy(PeriodMap.Part<Boolean> run) {
        return down.parts(run.from(), run.to()).stream()
                .filter(part -> part.value().isUnknown()
                        || (part.value().cause().isUnplanned() && part.length().compareTo(VmTimeline.UNREPORTED) >= 0))
                .toList();
    }

    /** A new coordinator takes a VM for down until it gets a report, although the guest may have started before. */
    private void removeOutageAfterStart(PeriodMap.Part<DownReason> gap) {
        List<PeriodMap.Part<Boolean>> runs = running.parts(gap.from(), gap.to());
        if (runs.isEmpty() || down.at(gap.to()).isEmpty()) {
            return;
        }
        Instant start = runs.getLast().from();
        PeriodMap.Part<DownReason> outage =
                down.parts(gap.to(), gap.to().plus(TOLERANCE)).get(0);
        // The coordinator may lose sight of the VM again right after that report.
        boolean hasEnded =
                down.at(outage.to()).filter(next -> !next.isUnknown()).isEmpty();
        boolean isDisproved = hasEnded && running.covers(start, outage.to());
        if (isDisproved) {
            down.remove(outage.from(), outage.to());
        }
        // The cause must not depend on how much of the run is known yet.
        if (isDisproved || running.at(gap.to()).isPresent()) {
            downUntilStart.put(start, outage.value());
        }
    }

    private void resolve(PeriodMap.Part<DownReason> gap) {
        Optional<DownReason> before = down.before(gap.from());
        Optional<GuestRun> run = runEndingAt(gap.from());
        Optional<DownReason> outage = before.isPresent()
                ? afterDowntime(gap, before.get())
                : afterUptime(gap, run.flatMap(ended -> ended.end().map(cause -> DownReason.of(cause, ended.host()))));
        // The hypervisor may have started the guest at any time between its boot and the agent's first poll.
        Instant end = run.flatMap(GuestRun::bootedAt)
                .map(boot -> TimeOrder.earlier(gap.to(), boot))
                .orElse(gap.to());
        Instant start = outage.filter(found -> before.isEmpty() && isHostLost(found))
                .map(found -> lastSignOfLife(found.host(), gap))
                .orElse(gap.from());
        if (!start.isAfter(gap.from().plus(ShiftRecorder.GAP_MAX))) {
            // As between two polls, so short a time is uptime. The outage then begins alike with and without the host's
            // log.
            down.remove(gap.from(), start);
        }
        Instant mayHaveStartedAt = TimeOrder.earlier(end, earliestStarts.getOrDefault(gap.to(), end));
        outage.ifPresentOrElse(
                found -> down.put(start, isHostLost(found) ? end : mayHaveStartedAt, found),
                () -> run.ifPresent(last -> countTimeSeenOff(gap, last)));
    }

    /** Counts the time in which a guest's next host saw it off, although its last host only saw it disappear. */
    private void countTimeSeenOff(PeriodMap.Part<DownReason> gap, GuestRun last) {
        Optional.ofNullable(offSince.get(gap.to()))
                // A registration that was off during the last run is a stale one, and shows nothing.
                .filter(since -> since.isAfter(last.until()) && !last.host().equals(starts.get(gap.to())))
                .map(since -> TimeOrder.later(since, gap.from()))
                .filter(since -> since.plus(ShiftRecorder.GAP_MAX).isBefore(gap.to()))
                .ifPresent(since -> down.put(since, gap.to(), new DownReason(OutageCause.NOT_STARTED, last.host())));
    }

    /** Returns how long a host is known to have outlived its last report in a gap. */
    private Instant lastSignOfLife(String host, PeriodMap.Part<DownReason> gap) {
        NavigableSet<Instant> signs = signsOf(host).subSet(gap.from(), false, gap.to(), true);
        return Optional.ofNullable(signs.higher(gap.from().plus(ShiftRecorder.GAP_MAX)))
                .or(() -> signs.stream().findFirst())
                .orElse(gap.from());
    }

    private NavigableSet<Instant> signsOf(String host) {
        return signsOfLife.entrySet().stream()
                .filter(sign -> sign.getValue().equals(host))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<PeriodMap.Part<DownReason>> unknown() {
        return down.parts().stream().filter(part -> part.value().isUnknown()).toList();
    }

    private Optional<GuestRun> runEndingAt(Instant time) {
        return Optional.ofNullable(byEnd.floorEntry(time))
                .filter(last -> last.getKey().isAfter(time.minus(TOLERANCE)))
                // If the VM has run again since, that run's end is the one that matters.
                .filter(last -> running.parts(last.getKey(), time).stream()
                        .allMatch(later -> later.from().equals(last.getKey())))
                .filter(last -> !hasRecovered(last.getKey(), time))
                .map(Map.Entry::getValue);
    }

    /** Returns whether an outage in a period was followed by uptime. The run that began then may not be reported yet. */
    private boolean hasRecovered(Instant from, Instant to) {
        return down.parts(from, to).stream()
                .anyMatch(part -> !part.value().isUnknown() && part.to().isBefore(to) && !down.covers(part.to(), to));
    }

    private Optional<DownReason> afterUptime(PeriodMap.Part<DownReason> gap, Optional<DownReason> reported) {
        Optional<DownReason> next = down.at(gap.to()).or(() -> Optional.ofNullable(downUntilStart.get(gap.to())));
        Optional<DownReason> evidence = loss(gap)
                .or(() -> reported.filter(found -> !found.isUnknown() && !mayHaveMigrated(gap, found))
                        // The end of a run is dated too roughly to explain a moment.
                        .filter(_ ->
                                down.at(gap.to()).isPresent() || gap.length().compareTo(MOMENT) > 0));
        Optional<DownReason> lostOwner = next.filter(UnseenTime::isHostLost);
        // A host that dies just after a migration still has the VM in its log. A longer gap can hide a failover.
        return next.filter(found -> found.cause().isLossOfHost())
                .filter(_ -> gap.length().compareTo(TOLERANCE) < 0)
                .or(() -> evidence.filter(UnseenTime::isHostLost))
                .or(() -> lostOwner)
                // Only the coordinator knows whether a stop was requested. A guest that is found working has had none.
                .or(() -> next.filter(found -> isShort(gap) && found.cause().isPlanned())
                        .filter(_ -> !earliestStarts.containsKey(gap.to())))
                // Without evidence, the guest may have run until just before it was found down.
                .or(() -> evidence);
    }

    /**
     * Returns whether a guest may have left its host live, whatever that host found later. Its new host was polling, so
     * a coordinator or that host would have recorded a loss.
     */
    private boolean mayHaveMigrated(PeriodMap.Part<DownReason> gap, DownReason reported) {
        return LIKE_A_MIGRATION.contains(reported.cause())
                && !offSince.containsKey(gap.to())
                && !downUntilStart.containsKey(gap.to())
                && !earliestStarts.containsKey(gap.to())
                && !starts.getOrDefault(gap.to(), reported.host()).equals(reported.host())
                && !(isHostLost(reported) && hadFallenSilent(reported.host(), gap));
    }

    /** Returns whether the host's signs of life ended too long before the end of a gap for it to have sent the guest. */
    private boolean hadFallenSilent(String host, PeriodMap.Part<DownReason> gap) {
        return Optional.ofNullable(signsOf(host).floor(gap.to()))
                .filter(last -> last.isAfter(gap.from().minus(TOLERANCE)))
                .filter(last ->
                        last.plus(WindowsCluster.HEARTBEATS).plus(TOLERANCE).isBefore(gap.to()))
                .isPresent();
    }

    private Optional<DownReason> afterDowntime(PeriodMap.Part<DownReason> gap, DownReason before) {
        boolean isStillDown = down.at(gap.to()).isPresent();
        boolean hasRunMeanwhile = OFF.contains(before.cause())
                && down.at(gap.to())
                        .filter(next -> IN_MEMORY.contains(next.cause()))
                        .isPresent();
        boolean isStartReported =
                !running.parts(gap.to(), gap.to().plus(TOLERANCE)).isEmpty();
        // A host that boots late after a planned stop of the cluster does not make that stop unplanned.
        Optional<DownReason> loss = loss(gap).filter(found -> before.cause() != OutageCause.CLUSTER_STOPPED);
        if (hasRunMeanwhile || (!isStillDown && !isStartReported)) {
            return loss;
        }
        boolean isMoveInterrupted = before.cause() == OutageCause.HOST_WORK
                && gap.length().compareTo(LapseTracker.START_TIME) > 0
                && down.at(gap.to()).filter(next -> next.cause().isPlanned()).isEmpty();
        return loss.or(
                () -> Optional.of(isMoveInterrupted ? new DownReason(OutageCause.NOT_STARTED, before.host()) : before));
    }

    /** Returns the loss that became known in a gap or just after it, unless a later outage accounts for that loss. */
    private Optional<DownReason> loss(PeriodMap.Part<DownReason> gap) {
        String lastHost = runEndingAt(gap.from()).map(GuestRun::host).orElse("");
        return losses.stream()
                // No host is given up as quickly as a guest migrates.
                .filter(_ -> gap.length().compareTo(ShiftRecorder.GAP_MAX) > 0)
                .filter(loss -> loss.at().isAfter(gap.from())
                        && loss.at().isBefore(gap.to().plus(SHORT)))
                .filter(loss -> lastHost.isEmpty() || lastHost.equals(loss.host()))
                .filter(loss -> !loss.at().isAfter(gap.to()) || !loss.host().equals(starts.get(gap.to())))
                .filter(loss ->
                        down.parts(gap.to(), loss.at()).stream().noneMatch(later -> accountsFor(later, loss, gap)))
                .findFirst()
                .map(loss -> new DownReason(OutageCause.HOST_LOST, loss.host()));
    }

    /** A host that is cut off pauses its guests before it is given up, so any new outage there accounts for its loss. */
    private boolean accountsFor(PeriodMap.Part<DownReason> later, LostGuest loss, PeriodMap.Part<DownReason> gap) {
        boolean isNewOutageThere = later.value().host().equals(loss.host()) && !down.covers(gap.to(), later.from());
        return isHostLost(later.value()) || later.value().isUnknown() || isNewOutageThere;
    }

    private static boolean isShort(PeriodMap.Part<DownReason> gap) {
        return gap.length().compareTo(SHORT) <= 0;
    }

    private static boolean isHostLost(DownReason downtime) {
        return downtime.cause() == OutageCause.HOST_LOST;
    }
}
