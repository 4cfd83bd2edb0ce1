package io.drover.node;

import io.drover.model.DiskSpec;
import io.drover.model.Shares;
import io.drover.node.port.Guests;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out which of the shares that VMs use this host does not reach, before a VM depends on it. Runs on the node's
 * loop.
 */
final class ShareChecks {
    private static final Duration EVERY = Duration.ofSeconds(10);

    private final Loop loop;
    private final Guests guests;
    private Set<String> unreachable = Set.of();
    private Instant dueAt = Instant.MIN;

    ShareChecks(Loop loop, Guests guests) {
        this.loop = loop;
        this.guests = guests;
    }

    /** Checks a few disks of each share, if that is due. One disk may be missing for reasons of its own. */
    void check(List<String> samples) {
        if (samples.isEmpty()) {
            unreachable = Set.of();
        }
        if (samples.isEmpty() || loop.instant().isBefore(dueAt)) {
            return;
        }
        dueAt = Instant.MAX;
        List<DiskSpec> disks =
                samples.stream().map(path -> new DiskSpec(path, "")).toList();
        loop.when(guests.unreachable(disks), (missing, failure) -> {
            dueAt = loop.instant().plus(EVERY);
            Set<String> found = failure == null ? shares(missing.stream()) : new HashSet<>();
            found.removeAll(shares(disks.stream().filter(disk -> failure == null && !missing.contains(disk))));
            unreachable = found;
        });
    }

    private static Set<String> shares(Stream<DiskSpec> disks) {
        return disks.flatMap(disk -> Shares.of(disk.path()).stream()).collect(Collectors.toCollection(HashSet::new));
    }

    Set<String> unreachable() {
        return unreachable;
    }
}
