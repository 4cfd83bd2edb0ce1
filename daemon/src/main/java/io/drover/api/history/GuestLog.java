package io.drover.api.history;

import io.drover.model.VmId;
import io.drover.model.event.OutageCause;
import io.drover.model.report.GuestPoll;
import io.drover.model.vm.GuestStatus;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GuestRun;
import io.drover.proto.v1.GuestRuns;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records when a host's guests were running, and why they stopped. It needs no coordinator and no quorum, so it covers
 * the time that the {@link Watcher} misses. It includes guests of which the host has no record, because without a
 * coordinator none follows a VM that Windows or a person moves. Does no I/O. Not thread-safe.
 */
public final class GuestLog {
    private static final int ENDED_MAX = 2_000;

    /** A run is dropped if a later one of the same VM has lasted until this long after it. */
    private static final Duration KEPT = Duration.ofDays(30);

    private final String bootId;
    private final Deque<GuestRun> ended = new ArrayDeque<>();
    private final Map<VmId, GuestRun> running = new LinkedHashMap<>();
    private Map<VmId, GuestStatus> polledGuests = Map.of();
    private String polledBootId;
    private Instant polledAt;
    private boolean isFirstPoll = true;

    /**
     * Continues the log of the previous agent process.
     *
     * @param stored the default instance if there is none
     * @param bootId the host's current boot id; empty if unknown
     * @throws IllegalArgumentException if the stored log has an invalid name
     */
    public GuestLog(GuestRuns stored, String bootId) {
        this.bootId = bootId;
        this.polledBootId = stored.getBootId();
        this.polledAt = Times.fromProto(stored.getUntil());
        for (GuestRun run : stored.getRunsList()) {
            if (run.getEnd().isEmpty()) {
                running.put(new VmId(run.getVm()), run);
            } else {
                ended.add(run);
            }
        }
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
        }
        Optional<Instant> boot = bootedAt.filter(polledAt::isBefore);
        boolean hasNewBootId = !bootId.isEmpty() && !polledBootId.isEmpty() && !isSameBoot();
        boolean hasRebooted = isFirstPoll && (boot.isPresent() || hasNewBootId);
        boolean hasGap = poll.at().isAfter(polledAt.plus(Watcher.GAP_MAX));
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
        poll.guests().keySet().stream().filter(poll::isWorking).forEach(vm -> follow(vm, poll, earliestStart));
        isFirstPoll = false;
        polledBootId = bootId;
        polledGuests = poll.guests();
        extendTo(poll.at());
    }

    /** A guest that is found down on a host that has gone on running may have worked until just before. */
    private void endInGap(VmId vm, OutageCause cause, Instant foundAt) {
        boolean isFoundDown = cause != OutageCause.UNSEEN && cause != OutageCause.HOST_LOST;
        GuestRun.Builder lastMoment = Objects.requireNonNull(running.get(vm)).toBuilder()
                .clearEarliestStart()
                .setSince(Times.toProto(foundAt.minusMillis(1)))
                .setUntil(Times.toProto(foundAt))
                .setEnd(cause.label());
        end(vm, isFoundDown ? OutageCause.UNSEEN : cause, Optional.empty());
        if (isFoundDown) {
            ended.add(lastMoment.build());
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
                    (_, run) -> isIdentified && !run.getGuestId().isEmpty()
                            ? run.toBuilder().clearGuestId().clearDefinition().build()
                            : run);
        } else if (isIdentified || (!guest.hypervisorId().isEmpty() && !guest.isReplica())) {
            GuestRun.Builder run = GuestRun.newBuilder().setVm(vm.value()).setSince(Times.toProto(poll.at()));
            earliestStart.map(Times::toProto).ifPresent(run::setEarliestStart);
            running.put(
                    vm,
                    (isIdentified ? run : run.setGuestId(guest.hypervisorId()).setDefinition(guest.definition()))
                            .build());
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
        GuestRun.Builder run =
                untilLastPoll(Objects.requireNonNull(running.remove(vm))).setEnd(cause.label());
        bootedAt.map(Times::toProto).ifPresent(run::setBootedAt);
        Instant expired = polledAt.minus(KEPT);
        ended.removeIf(
                old -> (old.getVm().equals(vm.value()) || !old.getGuestId().isEmpty())
                        && Times.fromProto(old.getUntil()).isBefore(expired));
        ended.add(run.build());
        while (ended.size() > ENDED_MAX) {
            ended.remove();
        }
    }

    private GuestRun.Builder untilLastPoll(GuestRun run) {
        return run.toBuilder().setUntil(Times.toProto(polledAt));
    }

    /** Returns the whole log. */
    public GuestRuns runs() {
        GuestRuns.Builder all = GuestRuns.newBuilder()
                .setUntil(Times.toProto(polledAt))
                .setBootId(polledBootId)
                .addAllRuns(ended);
        running.values().forEach(run -> all.addRuns(untilLastPoll(run)));
        return all.build();
    }
}
