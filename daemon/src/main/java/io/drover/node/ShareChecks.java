package io.drover.node;

import io.drover.model.DiskSpec;
import io.drover.model.ShareReach;
import io.drover.node.port.Guests;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds out how this host reaches the shares that VMs use, before a VM depends on it. Each share has one check at a
 * time, so a hung one holds up no other. Runs on the node's loop.
 */
final class ShareChecks {
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Duration HUNG_AFTER = Duration.ofSeconds(10);
    private static final int READS_KEPT = 3;

    private final Loop loop;
    private final Guests guests;
    private final Map<String, Share> shares = new TreeMap<>();

    private static final class Share {
        private List<String> samples = List.of();
        private ShareReach reach = ShareReach.UNKNOWN;
        private final Deque<Duration> reads = new ArrayDeque<>();
        private boolean wasMissed;
        private Optional<Instant> askedAt = Optional.empty();
        private Instant dueAt = Instant.MIN;
    }

    ShareChecks(Loop loop, Guests guests) {
        this.loop = loop;
        this.guests = guests;
    }

    /** Checks the shares that are due, each by a few of its disks. One disk may be missing for reasons of its own. */
    void check(Map<String, List<String>> samples) {
        shares.keySet().retainAll(samples.keySet());
        samples.forEach((name, disks) -> {
            Share share = shares.computeIfAbsent(name, unused -> new Share());
            share.samples = disks;
            if (!disks.isEmpty() && share.askedAt.isEmpty() && !loop.instant().isBefore(share.dueAt)) {
                ask(share, disks, 0);
            }
        });
    }

    private void ask(Share share, List<String> disks, int next) {
        Instant askedAt = loop.instant();
        share.askedAt = Optional.of(askedAt);
        loop.when(guests.unreachable(List.of(new DiskSpec(disks.get(next), ""))), (missing, failure) -> {
            share.askedAt = Optional.empty();
            share.dueAt = loop.instant().plus(EVERY);
            if (failure != null) {
                share.reach = ShareReach.UNKNOWN;
            } else if (missing.isEmpty()) {
                reached(share, Duration.between(askedAt, loop.instant()));
            } else if (next + 1 < disks.size()) {
                ask(share, disks, next + 1);
            } else if (disks.equals(share.samples)) {
                missed(share);
            }
        });
    }

    private static void reached(Share share, Duration time) {
        share.wasMissed = false;
        share.reads.add(time.truncatedTo(ChronoUnit.MILLIS));
        if (share.reads.size() > READS_KEPT) {
            share.reads.remove();
        }
        share.reach = ShareReach.reachedIn(Collections.min(share.reads));
    }

    /** The first miss may be a disk that has just been moved. */
    private static void missed(Share share) {
        share.reach = share.wasMissed ? ShareReach.MISSING : ShareReach.UNKNOWN;
        share.wasMissed = true;
        share.reads.clear();
    }

    Map<String, ShareReach> latest() {
        Instant tooEarly = loop.instant().minus(HUNG_AFTER);
        Map<String, ShareReach> latest = new HashMap<>();
        shares.forEach((name, share) ->
                latest.put(name, share.askedAt.filter(tooEarly::isAfter).isPresent() ? ShareReach.HUNG : share.reach));
        return latest;
    }
}
