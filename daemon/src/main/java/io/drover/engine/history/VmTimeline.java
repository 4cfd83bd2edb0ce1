package io.drover.engine.history;

import io.drover.model.TimeOrder;
import io.drover.model.event.OutageCause;
import io.drover.model.history.DecidedFailover;
import io.drover.model.history.GuestRun;
import io.drover.model.history.Lapse;
import io.drover.model.history.LostGuest;
import io.drover.model.history.VmFact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** When one VM was down, where it came back, and which failovers were decided for it. Not changed once it is built. */
public final class VmTimeline {
    /** A host polls its guests, and the coordinator its reports, once a second each. */
    static final Duration UNREPORTED = Duration.ofSeconds(2);

    private final PeriodMap<DownReason> down = new PeriodMap<>();

    /** The hosts on which it began to work. */
    private final NavigableMap<Instant, String> returns = new TreeMap<>();

    private final Set<DecidedFailover> failovers = new LinkedHashSet<>();

    private final List<LostGuest> losses = new ArrayList<>();

    /** Until when each of its hosts was known to run, in each time without reports. */
    private final NavigableMap<Instant, String> signsOfLife = new TreeMap<>();

    /** Takes the VM's entries in order, and the times without a shift. */
    VmTimeline(List<VmHistory.Entry> entries, List<PeriodMap.Part<DownReason>> gaps) {
        ReportedRuns runs = new ReportedRuns();
        gaps.forEach(gap -> down.put(gap.from(), gap.to(), gap.value()));
        Instant addedAt = Instant.MIN;
        for (int i = 0; i < entries.size(); i++) {
            VmHistory.Entry entry = entries.get(i);
            boolean isContinued = i + 1 < entries.size() && entries.get(i + 1).continues(entry);
            switch (entry.fact()) {
                case GuestRun run ->
                    runs.add(entry.until().isBefore(addedAt) ? ofEarlierStay(run) : run, entry.since(), entry.until());
                case VmFact.Membership.ADDED -> addedAt = entry.since();
                case DecidedFailover failover -> add(failover.withAt(entry.since()));
                case LostGuest loss -> {
                    losses.add(loss.withAt(entry.since()));
                    loss.hostAliveUntil().ifPresent(at -> signsOfLife.put(at, loss.host()));
                }
                case Lapse lapse when !isContinued -> add(lapse, entry.since(), entry.until());
                case Lapse _, VmFact.Membership _ -> {}
            }
        }
        failovers.stream()
                .filter(failover -> !isOutlived(failover))
                .forEach(failover -> losses.add(new LostGuest("", failover.host(), failover.at(), Optional.empty())));
        resolve(runs);
    }

    /** Returns whether the guest showed a sign of life on the fenced host, before it worked anywhere else. */
    private boolean isOutlived(DecidedFailover failover) {
        return signsOfLife.tailMap(failover.at().minus(UNREPORTED)).entrySet().stream()
                .anyMatch(sign -> sign.getValue().equals(failover.host())
                        && down.gaps(failover.at(), sign.getKey()).isEmpty());
    }

    /** Returns a run that became known only after the VM was added again. Its guest may have outlasted the removal. */
    private static GuestRun ofEarlierStay(GuestRun run) {
        return run.withEnd(run.end().map(_ -> OutageCause.UNSEEN));
    }

    /** Keeps the first copy of a failover. Each new coordinator copies it again, with another offset of the clocks. */
    private void add(DecidedFailover failover) {
        boolean isCopy = failover.hostLostAt().isPresent()
                && failovers.stream()
                        .anyMatch(known -> known.withAt(failover.at()).equals(failover));
        if (!isCopy) {
            failovers.add(failover);
        }
    }

    private void add(Lapse lapse, Instant since, Instant until) {
        down.put(since, until, DownReason.of(lapse.cause(), lapse.host()));
        lapse.hostAliveUntil().ifPresent(at -> signsOfLife.put(at, lapse.host()));
        if (!lapse.backOn().isEmpty()) {
            returns.put(until, lapse.backOn());
        }
    }

    private void resolve(ReportedRuns reported) {
        List<GuestRun> all = reported.all();
        List<GuestRun> logged =
                all.stream().filter(run -> !isOfFormerHost(run, all)).toList();
        NavigableSet<Instant> realReturns = new TreeSet<>(returns.keySet());
        List<GuestRun> runs = new ArrayList<>();
        returns.forEach((back, host) -> runs.add(moment(back, host)));
        runs.forEach(moment -> down.remove(moment.since(), moment.until()));
        PeriodMap<DownReason> told = down.copy();
        new UnseenTime(told, losses, signsOfLife, runs).resolve();
        told.parts().stream()
                .filter(part -> part.value().isUnknown())
                .forEach(part -> told.remove(part.from(), part.to()));
        List<GuestRun> aligned = logged.stream()
                .filter(run -> !isMomentOfOutage(run, told))
                .map(run -> aligned(run, told))
                .toList();
        // Such a run has ended an outage, which stays as it was told if the run turns out to be a moment.
        logged.stream()
                .filter(run -> reported.wasSeenUnfinished(run) && !isMomentOfOutage(run, told))
                .forEach(run -> realReturns.add(aligned(run, told).since()));
        aligned.stream().filter(run -> !run.mayBeOfCopy()).forEach(run -> returns.putIfAbsent(run.since(), run.host()));
        runs.addAll(aligned);
        new UnseenTime(down, losses, signsOfLife, runs).resolve();
        logged.stream().filter(run -> hasOutlastedSilence(run, logged)).forEach(this::doubtLoss);
        bridgeMoments(realReturns);
        separateFlickers(logged);
    }

    /**
     * Returns whether a host has only found its guest down after a gap in its polls, in which the VM has run and stopped
     * on another. That guest is a leftover, and says nothing about the VM.
     */
    private static boolean isOfFormerHost(GuestRun run, List<GuestRun> all) {
        if (run.end().isEmpty() || !run.since().plus(GuestLog.LAST_MOMENT).equals(run.until())) {
            return false;
        }
        return all.stream()
                .filter(earlier -> earlier.since().isBefore(run.since()) && !earlier.mayBeOfCopy())
                .max(Comparator.comparing(GuestRun::since))
                .filter(last -> !last.host().equals(run.host()))
                .flatMap(GuestRun::end)
                // A guest that has vanished there may have come back.
                .filter(cause -> cause != OutageCause.UNSEEN)
                .isPresent();
    }

    /** Returns whether a host found a guest working at both ends of a gap in its polls, and no other had it between. */
    private boolean hasOutlastedSilence(GuestRun run, List<GuestRun> logged) {
        return run.earliestStart()
                .filter(lastPoll -> !run.mayBeOfCopy() && lastPoll.isBefore(run.since()))
                .filter(lastPoll ->
                        returns.subMap(lastPoll, run.since()).values().stream().allMatch(run.host()::equals))
                .filter(lastPoll -> logged.stream()
                        .anyMatch(earlier -> earlier.host().equals(run.host())
                                && earlier.end().equals(Optional.of(OutageCause.UNSEEN))
                                && Duration.between(earlier.until(), lastPoll)
                                                .abs()
                                                .compareTo(UNREPORTED)
                                        < 0))
                .isPresent();
    }

    /** Makes unknown time of a lost host's outage that ends because a host finds its guest still working. */
    private void doubtLoss(GuestRun found) {
        down.parts().stream()
                .filter(part -> part.value().cause() == OutageCause.HOST_LOST)
                .filter(part -> Duration.between(part.to(), found.since()).abs().compareTo(UNREPORTED) < 0)
                .filter(part -> restsOnNoStop(part, found.host()))
                .forEach(part -> down.put(part.from(), part.to(), DownReason.UNKNOWN));
    }

    /** Returns whether an outage rests only on a fence that the guest has escaped, or on another host's earlier loss. */
    private boolean restsOnNoStop(PeriodMap.Part<DownReason> outage, String workingOn) {
        String blamed = outage.value().host();
        return blamed.equals(workingOn)
                ? failovers.stream().anyMatch(failover -> failover.host().equals(blamed))
                : losses.stream()
                        .noneMatch(
                                loss -> loss.host().equals(blamed) && loss.at().isAfter(outage.from()));
    }

    /**
     * Splits the outages of a guest that was paused again and again. A run counts as uptime if it is longer than a report
     * takes, and shorter runs count once they add up to that within one of the outages that remain.
     */
    private void separateFlickers(List<GuestRun> logged) {
        PeriodMap<String> ran = new PeriodMap<>();
        // An unfinished run may be the one that ends the outage.
        logged.stream()
                .filter(run -> !run.mayBeOfCopy() && run.end().isPresent())
                .forEach(run -> ran.put(run.since(), run.until(), run.host()));
        separateRuns(ran, UNREPORTED);
        separateRuns(ran, Duration.ZERO);
    }

    private void separateRuns(PeriodMap<String> ran, Duration longerThan) {
        for (PeriodMap.Part<DownReason> outage : Outages.joined(down.parts())) {
            List<PeriodMap.Part<String>> inside = ran.parts(outage.from(), outage.to()).stream()
                    .filter(run -> run.from().isAfter(outage.from()) && run.to().isBefore(outage.to()))
                    .filter(run -> run.length().compareTo(longerThan) > 0)
                    .toList();
            Duration worked = inside.stream().map(PeriodMap.Part::length).reduce(Duration.ZERO, Duration::plus);
            if (outage.value().cause().isUnplanned() && worked.compareTo(UNREPORTED) > 0) {
                inside.forEach(run -> down.remove(run.from(), run.to()));
                inside.forEach(run -> returns.putIfAbsent(run.from(), run.value()));
            }
        }
    }

    /** Work that no coordinator has seen, and that is too short for that, counts the same whichever record comes first. */
    private void bridgeMoments(NavigableSet<Instant> realReturns) {
        List<PeriodMap.Part<DownReason>> parts = down.parts();
        for (int i = 1; i < parts.size(); i++) {
            PeriodMap.Part<DownReason> before = parts.get(i - 1);
            PeriodMap.Part<DownReason> after = parts.get(i);
            boolean isMoment = after.from().isBefore(before.to().plus(UNREPORTED))
                    && realReturns.subSet(before.to(), true, after.from(), true).isEmpty();
            List<DownReason> outages = Stream.of(before.value(), after.value())
                    .filter(reason -> !reason.isUnknown())
                    .toList();
            if (isMoment
                    && !outages.isEmpty()
                    && outages.stream().allMatch(reason -> reason.cause().isUnplanned())) {
                down.put(before.to(), after.from(), outages.size() == 2 ? before.value() : DownReason.UNKNOWN);
            }
        }
    }

    /** A guest on a host that wakes up runs until it is stopped for its lease. That does not make two outages of one. */
    private boolean isMomentOfOutage(GuestRun run, PeriodMap<DownReason> told) {
        Instant since = run.since();
        Instant until = run.until();
        return until.isBefore(since.plus(UNREPORTED))
                && told.covers(since.minus(UNREPORTED), until.plus(UNREPORTED))
                && !isOnlyLostFromSight(run);
    }

    /** An agent that ends just after a start leaves a short run too, but nobody has seen that guest or its host stop. */
    private boolean isOnlyLostFromSight(GuestRun run) {
        Instant after = run.until().plus(UNREPORTED);
        return run.end().equals(Optional.of(OutageCause.UNSEEN))
                && down.at(after).filter(DownReason::isUnknown).isPresent();
    }

    /** A VM that came back has worked for a moment, even if it was never seen again. That keeps two outages apart. */
    private static GuestRun moment(Instant back, String host) {
        return GuestRun.of("", host, back, back.plusMillis(1));
    }

    /**
     * A host's log may come much later than the coordinator's own record of a start or a stop. It corrects that record if
     * the guest had run unseen, but not for the moments between a poll and its report.
     *
     * @param told the outages as they are without any log
     */
    private GuestRun aligned(GuestRun run, PeriodMap<DownReason> told) {
        Instant start = run.since();
        Instant since = told.gaps(start, start.plus(UNREPORTED)).stream()
                .findFirst()
                .map(PeriodMap.Part::from)
                .or(() -> lostSightAt(start))
                .orElse(start);
        // A run that a single poll has seen ends an outage too.
        Instant end = TimeOrder.later(since.plusMillis(1), knownUntil(run));
        Instant until = told.gaps(TimeOrder.later(since, end.minus(UNREPORTED)), end).stream()
                .reduce((earlier, later) -> later)
                .map(PeriodMap.Part::to)
                .orElse(end);
        return run.withSince(since).withUntil(until);
    }

    /** Returns where a coordinator's record of an outage breaks off just after a start, whatever follows it later. */
    private Optional<Instant> lostSightAt(Instant start) {
        return down.parts(start, start.plus(UNREPORTED)).stream()
                .filter(part -> part.value().isUnknown() && part.from().isAfter(start))
                .map(PeriodMap.Part::from)
                .findFirst();
    }

    /** A log that was fetched during a run may end just before the report that has brought the VM back. */
    private Instant knownUntil(GuestRun run) {
        Instant until = run.until();
        return returns.subMap(until, until.plus(UNREPORTED)).entrySet().stream()
                .filter(back -> run.end().isEmpty() && back.getValue().equals(run.host()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(until);
    }

    /** Returns a timeline that has no value where the VM was up. Do not change it. */
    public PeriodMap<DownReason> down() {
        return down;
    }

    /** Returns the failovers without the VM's name, oldest first. */
    List<DecidedFailover> failovers() {
        return List.copyOf(failovers);
    }

    /** Returns the end of the unknown time that follows a moment, or that moment if none does. */
    Instant knownAgainAt(Instant time) {
        return down.at(time).filter(DownReason::isUnknown).isPresent() ? down.nextChange(time) : time;
    }

    /** Returns where the VM worked after an outage with this end; empty if it was stopped or removed instead. */
    Optional<String> backOn(Instant end) {
        return returns.subMap(end, true, knownAgainAt(end), true).values().stream()
                .findFirst();
    }
}
