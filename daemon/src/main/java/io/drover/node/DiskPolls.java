package io.drover.node;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.model.report.DiskAccess;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Shares;
import io.drover.node.port.Guests;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Polls disks. Each disk has at most one check in progress, so a hung disk takes one thread and delays no other.
 * Runs on the node's loop.
 */
final class DiskPolls {
    private static final Duration EVERY = Duration.ofSeconds(5);

    /** While a look has taken longer, the answer before it proves nothing. */
    private static final Duration SLOW = Duration.ofSeconds(3);

    /** A look that takes this long counts as hung, and an answer to so old a question is outdated. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final int READS_KEPT = 3;

    private final Loop loop;
    private final Guests guests;
    private final Map<String, Disk> disks = new HashMap<>();

    private record Answer(DiskAccess access, Instant askedAt, boolean hasOpened) {}

    private static final class Disk {
        private Optional<Instant> askedAt = Optional.empty();
        private Instant dueAt = Instant.MIN;
        private Optional<Answer> last = Optional.empty();
        private Optional<DiskAccess> settled = Optional.empty();
        private final Deque<Duration> reads = new ArrayDeque<>();

        boolean hasFailed() {
            return last.filter(answer -> !answer.access().isReached()).isPresent();
        }
    }

    DiskPolls(Loop loop, Guests guests) {
        this.loop = loop;
        this.guests = guests;
    }

    /** Forgets all other disks, once their looks have ended. */
    void keepOnly(Set<String> paths) {
        disks.entrySet()
                .removeIf(disk -> !paths.contains(disk.getKey())
                        && disk.getValue().askedAt.isEmpty());
    }

    /** Returns how many looks have not ended. */
    long underWay() {
        return disks.values().stream().filter(disk -> disk.askedAt.isPresent()).count();
    }

    /**
     * Begins a look if one is due, and returns whether it has.
     *
     * @param opens whether to find out if the disk is free, which can weaken its holder's SMB lease
     */
    @CanIgnoreReturnValue
    boolean poll(String path, boolean opens) {
        Disk disk = disk(path);
        Instant now = loop.instant();
        boolean isFirstOpen = opens
                && disk.last
                        .filter(last -> !last.hasOpened() && last.access().isReached())
                        .isPresent();
        if (disk.askedAt.isPresent() || (now.isBefore(disk.dueAt) && !isFirstOpen)) {
            return false;
        }
        disk.askedAt = Optional.of(now);
        DiskSpec spec = new DiskSpec(path, "");
        loop.when(
                opens ? guests.access(spec) : guests.reach(spec),
                (found, failure) ->
                        answered(disk, new Answer(failure == null ? found : DiskAccess.UNKNOWN, now, opens)));
        return true;
    }

    private void answered(Disk disk, Answer answer) {
        // One failure settles nothing: the disk may have just been moved.
        if (answer.access().isReached() || disk.hasFailed() || hasWaited(disk, PATIENCE)) {
            disk.settled = Optional.of(answer.access());
        }
        if (answer.access().isReached()) {
            disk.reads.add(Duration.between(answer.askedAt(), loop.instant()).truncatedTo(ChronoUnit.MILLIS));
        }
        if (disk.reads.size() > READS_KEPT) {
            disk.reads.remove();
        }
        disk.last = Optional.of(answer);
        disk.askedAt = Optional.empty();
        disk.dueAt = loop.instant().plus(EVERY);
    }

    void makeAllDue() {
        disks.values().forEach(disk -> disk.dueAt = Instant.MIN);
    }

    /** Returns whether any look has reached the disk. */
    boolean wasRead(String path) {
        return disks.containsKey(path) && !disk(path).reads.isEmpty();
    }

    /**
     * Returns whether a look begun at this time or later has ended without a sign of an outage, and none is slow now.
     *
     * @param hasWorked whether a look has ever reached a disk of its share
     */
    boolean answersSince(String path, Instant since, boolean hasWorked) {
        Disk disk = disk(path);
        Answer last = disk.last.orElse(null);
        if (last == null || last.askedAt().isBefore(since) || hasWaited(disk, SLOW)) {
            return false;
        }
        return switch (last.access()) {
            case READ, IN_USE, DENIED -> true;
            case HUNG -> false;
            // A Linux folder that is merely missing may be local to another host.
            case MISSING -> !Shares.isShared(path);
            // A check that has never worked here must not block failovers.
            case UNKNOWN -> !hasWorked;
        };
    }

    /** Returns whether a disk's last look has failed, or the present one is slow. */
    boolean falters(String path) {
        return disk(path).hasFailed() || hasWaited(disk(path), SLOW);
    }

    /** Returns whether a disk's present look is slow, or its last one has timed out. */
    boolean mayHang(String path) {
        return disks.containsKey(path) && mayHang(disk(path));
    }

    private boolean mayHang(Disk disk) {
        return hasWaited(disk, SLOW)
                || disk.last.filter(last -> last.access() == DiskAccess.HUNG).isPresent();
    }

    boolean mayAnyHang() {
        return disks.values().stream().anyMatch(this::mayHang);
    }

    /** Returns what holds for a disk, which one failure or one slow answer does not change. Empty at first. */
    Optional<DiskAccess> settled(String path) {
        return hasWaited(disk(path), PATIENCE) ? Optional.of(DiskAccess.HUNG) : disk(path).settled;
    }

    /** Returns what a guest may be turned off on: a disk is reached only while every look says so. */
    DiskAccess proved(String path) {
        Instant lately = loop.instant().minus(PATIENCE);
        boolean isFresh = disk(path)
                .last
                .filter(answer -> answer.hasOpened() && answer.askedAt().isAfter(lately))
                .isPresent();
        return settled(path)
                .filter(access -> !access.isReached() || (isFresh && !falters(path)))
                .orElse(DiskAccess.UNKNOWN);
    }

    /** Returns the fastest of the last few reads of a disk that is reached. */
    Duration time(String path) {
        return Collections.min(disk(path).reads);
    }

    private boolean hasWaited(Disk disk, Duration time) {
        return disk.askedAt.filter(loop.instant().minus(time)::isAfter).isPresent();
    }

    private Disk disk(String path) {
        return disks.computeIfAbsent(path, _ -> new Disk());
    }
}
