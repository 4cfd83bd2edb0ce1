package io.drover.hyperv.host;

import io.drover.hyperv.guests.SystemFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks since when Hyper-V cannot open the configuration of VMs that are off or saved. After a failover, those are the
 * stale registrations that the agent is about to remove, so health checks ignore them at first. Thread-safe.
 */
final class UnreadableRegistrations {
    private static final Duration TOLERATED = Duration.ofMinutes(1);

    private final Map<String, Instant> sinceByGuid = new ConcurrentHashMap<>();

    /** Takes the host's latest listing, and returns a test for the VMs that health checks should examine now. */
    Predicate<SystemFacts> toCheck(List<SystemFacts> listed, Instant now) {
        Set<String> unreadable = listed.stream()
                .filter(UnreadableRegistrations::isUnreadable)
                .map(SystemFacts::guid)
                .collect(Collectors.toSet());
        sinceByGuid.keySet().retainAll(unreadable);
        unreadable.forEach(guid -> sinceByGuid.putIfAbsent(guid, now));
        return vm -> !isUnreadable(vm)
                || !now.isBefore(sinceByGuid.getOrDefault(vm.guid(), now).plus(TOLERATED));
    }

    static boolean isUnreadable(SystemFacts vm) {
        return vm.isStorageLost() && !vm.hasMemory();
    }
}
