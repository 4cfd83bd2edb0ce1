package io.drover.engine.history;

import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.history.GuestRun;
import io.drover.model.history.HostLog;
import io.drover.model.history.LostGuest;
import io.drover.model.report.GuestPoll;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.windows.WindowsCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records when a host's guests were running, and why they stopped. It needs no coordinator and no quorum, so it covers
 * the time that the {@link ShiftRecorder} misses. It includes guests of which the host has no record, because without a
 * coordinator none follows a VM that Windows or a person moves. Does no I/O. Not thread-safe.
 */
public final class GuestLog {
    private static final int ENDED_MAX = 2_000;

    /** A run is dropped if a later one of the same VM has lasted until this long after it. */
    private static final Duration KEPT = Duration.ofDays(30);

    /** The length of the run that stands for a guest which was found down after a gap. Real polls are never so close. */
    static final Duration LAST_MOMENT = Duration.ofMillis(1);

    private static final Set<OutageCause> LIKE_A_PERSON = EnumSet.of(OutageCause.STOPPED, OutageCause.PAUSED);

    private final String bootId;
    private final Deque<GuestRun> ended = new ArrayDeque<>();
    private final Map<VmId, GuestRun> running = new LinkedHashMap<>();
    private final Deque<LostGuest> losses = new ArrayDeque<>();
    private Map<VmId, GuestStatus> polledGuests = Map.of();

    /** Since when each poll, without a gap, has found a guest off. */
    private final Map<VmId, Instant> offSince = new HashMap<>();

    /** The roles that were active here when the host last took part in its Windows cluster. */
    private Set<VmId> activeRoles = Set.of();

    private boolean isOutOfWindows;
    private String polledBootId;
    private Instant polledAt;
    private boolean isFirstPoll = true;

    /**
     * The log as it is kept across restarts.
     *
     * @param polledAt the last poll
     * @param bootId the host's at that poll; empty if unknown
     */
    public record Stored(HostLog log, Instant polledAt, String bootId) {
        public static final Stored NOTHING = new Stored(HostLog.EMPTY, Instant.EPOCH, "");
    }

    /**
     * Continues the log of the previous agent process.
     *
     * @param bootId the host's current boot id; empty if unknown
     * @throws IllegalArgumentException if the stored log has an invalid name
     */
    public GuestLog(Stored stored, String bootId) {
        this.bootId = bootId;
        this.polledBootId = stored.bootId();
        this.polledAt = stored.polledAt();
        losses.addAll(stored.log().losses());
        for (GuestRun run : stored.log().runs()) {
            if (run.end().isEmpty()) {
                running.put(new VmId(run.vm()), run);
            } else {
                ended.add(run);
            }
        }
    }

    /** Records that a role has gone down with another host. */
    public void add(LostGuest loss) {
        losses.add(loss);
        losses.removeIf(old -> old.at().isBefore(loss.at().minus(KEPT)));
        while (losses.size() > ENDED_MAX) {
            losses.remove();
        }
    }

    /**
     * Takes what the host last read of its Windows cluster. Hyper-V shows a role that the cluster service has stopped
     * like one that a person has. The host learns of the service's end a few seconds later, and then corrects the cause.
     */
    public void follow(WindowsCluster windows) {
        boolean wasOut = isOutOfWindows;
        isOutOfWindows = windows.name().isEmpty() || windows.ownState().isOut();
        if (!isOutOfWindows) {
            activeRoles = windows.roles().stream()
                    .filter(role -> !role.state().isAtRest())
                    .map(WindowsCluster.Role::vm)
                    .collect(Collectors.toSet());
        } else if (!wasOut) {
            Instant recently = polledAt.minus(UnseenTime.TOLERANCE);
            List<GuestRun> all = ended.stream()
                    .map(run -> run.until().isAfter(recently) ? withWindows(run) : run)
                    .toList();
            ended.clear();
            ended.addAll(all);
        }
    }

    private GuestRun withWindows(GuestRun run) {
        boolean hasStoppedWithWindows = isOutOfWindows
                && activeRoles.contains(new VmId(run.vm()))
                && run.end().filter(LIKE_A_PERSON::contains).isPresent();
        return hasStoppedWithWindows ? run.withEnd(Optional.of(OutageCause.WINDOWS_STOPPED)) : run;
    }

    /**
     * Adds a poll, unless this one or a later one has been added.
     *
     * @param bootedAt when the host booted, if the hypervisor reports that
     */
    public void add(GuestPoll poll, Optional<Instant> bootedAt) {
        if (!isFirstPoll && !poll.at().isAfter(polledAt)) {
            return;
        } else if (poll.at().isBefore(polledAt)) {
            // The clock was set back, so the stored times would refer to the wrong period.
            ended.clear();
            running.clear();
            losses.clear();
        }
        Optional<Instant> boot = bootedAt.filter(polledAt::isBefore);
        boolean hasNewBootId = !bootId.isEmpty() && !polledBootId.isEmpty() && !isSameBoot();
        boolean hasRebooted = isFirstPoll && (boot.isPresent() || hasNewBootId);
        boolean hasGap = poll.at().isAfter(polledAt.plus(ShiftRecorder.GAP_MAX));
        for (VmId vm : List.copyOf(running.keySet())) {
            if (hasRebooted) {
                end(vm, OutageCause.HOST_LOST, boot.filter(at -> poll.isWorking(vm)));
            } else if (!hasGap && hasCrashed(polledGuests.get(vm), poll.guests().get(vm))) {
                end(vm, OutageCause.CRASHED, Optional.empty());
            } else if (hasGap) {
                endInGap(vm, cause(poll.guests().get(vm)), poll.at());
            } else if (!poll.isWorking(vm)) {
                end(vm, cause(poll.guests().get(vm)), Optional.empty());
            }
        }
        Optional<Instant> earliestStart = hasGap ? Optional.of(boot.orElse(polledAt)) : Optional.empty();
        if (hasGap) {
            offSince.clear();
        }
        poll.guests().keySet().stream().filter(poll::isWorking).forEach(vm -> follow(vm, poll, earliestStart));
        noteThoseOff(poll);
        isFirstPoll = false;
        polledBootId = bootId;
        polledGuests = poll.guests();
        extendTo(poll.at());
    }

    private void noteThoseOff(GuestPoll poll) {
        Set<VmId> off = poll.guests().entrySet().stream()
                .filter(each -> each.getValue().state() == GuestState.OFF)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        offSince.keySet().retainAll(off);
        off.forEach(vm -> offSince.putIfAbsent(vm, poll.at()));
    }

    /** A guest that is found down on a host that has gone on running may have worked until just before. */
    private void endInGap(VmId vm, OutageCause cause, Instant foundAt) {
        boolean isFoundDown = cause != OutageCause.UNSEEN && cause != OutageCause.HOST_LOST;
        GuestRun lastMoment = Objects.requireNonNull(running.get(vm))
                .withEarliestStart(Optional.empty())
                .withOffSince(Optional.empty())
                .withSince(foundAt.minus(LAST_MOMENT))
                .withUntil(foundAt)
                .withEnd(Optional.of(cause));
        end(vm, isFoundDown ? OutageCause.UNSEEN : cause, Optional.empty());
        if (isFoundDown) {
            ended.add(lastMoment);
        }
    }

    private void follow(VmId vm, GuestPoll poll, Optional<Instant> earliestStart) {
        GuestStatus guest = Objects.requireNonNull(poll.guests().get(vm));
        boolean isIdentified = poll.identified().contains(vm);
        if (poll.copies().contains(vm)) {
            running.remove(vm);
        } else if (running.containsKey(vm)) {
            running.computeIfPresent(
                    vm,
                    (_, run) -> isIdentified && !run.guestId().isEmpty()
                            ? run.withGuestId("").withDefinition("")
                            : run);
        } else if (isIdentified || (!guest.hypervisorId().isEmpty() && !guest.isReplica())) {

            GuestRun run = GuestRun.of(vm.value(), "", poll.at(), poll.at())
                    .withEarliestStart(earliestStart)
                    .withOffSince(Optional.ofNullable(offSince.get(vm)));
            running.put(
                    vm,
                    isIdentified ? run : run.withGuestId(guest.hypervisorId()).withDefinition(guest.definition()));
        }
    }

    private static boolean hasCrashed(@Nullable GuestStatus before, @Nullable GuestStatus now) {
        return before != null && now != null && now.hasCrashedSince(before.lastCrash());
    }

    /** Records that nothing has changed from the last poll to the given time. */
    public void extendTo(Instant time) {
        polledAt = time;
    }

    private OutageCause cause(@Nullable GuestStatus found) {
        if (found != null && found.isEndingUnknown()) {
            return OutageCause.UNSEEN;
        } else if (found == null) {
            // A guest that disappears from a host which has not rebooted may have migrated.
            return isFirstPoll && !isSameBoot() ? OutageCause.HOST_LOST : OutageCause.UNSEEN;
        }
        return VmWork.ailment(found.vitals()).orElseGet(() -> switch (found.state()) {
            case PAUSED, SAVED -> found.isSending() ? OutageCause.UNSEEN : OutageCause.PAUSED;
            case OFF -> found.isShutDown() ? OutageCause.STOPPED : OutageCause.CRASHED;
            case RUNNING, INCOMING, ARRIVED, DEPARTED -> OutageCause.UNSEEN;
        });
    }

    private boolean isSameBoot() {
        return !bootId.isEmpty() && bootId.equals(polledBootId);
    }

    private void end(VmId vm, OutageCause cause, Optional<Instant> bootedAt) {
        GuestRun run = Objects.requireNonNull(running.remove(vm))
                .withUntil(polledAt)
                .withEnd(Optional.of(cause))
                .withBootedAt(bootedAt);
        Instant expired = polledAt.minus(KEPT);
        ended.removeIf(old -> (old.vm().equals(vm.value()) || !old.guestId().isEmpty())
                && old.until().isBefore(expired));
        ended.add(withWindows(run));
        while (ended.size() > ENDED_MAX) {
            ended.remove();
        }
    }

    /** Returns the whole log. */
    public Stored stored() {
        List<GuestRun> runs = new ArrayList<>(ended);
        running.values().forEach(run -> runs.add(run.withUntil(polledAt)));
        return new Stored(new HostLog(runs, List.copyOf(losses)), polledAt, polledBootId);
    }
}
