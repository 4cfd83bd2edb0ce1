package io.drover.hyperv.host;

import io.drover.hyperv.guests.AutomaticAction;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import io.drover.model.text.Summaries;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Changes the VMs' automatic actions beside the health check that finds them wrong. After many VMs are added, that takes
 * longer than a check may. Thread-safe.
 */
final class Corrections {
    /** For both actions together, this is within a check's time. */
    private static final Duration WAIT = Duration.ofSeconds(2);

    private final Map<AutomaticAction, Running> running = new EnumMap<>(AutomaticAction.class);

    /** The changes of one action, and how many VMs the last check found wrong. */
    private record Running(CompletableFuture<List<HostFinding>> findings, int wrong) {}

    /** Begins the changes unless earlier ones still run, and returns their findings if they end soon. */
    synchronized List<HostFinding> of(AutomaticAction action, int wrong, Supplier<List<HostFinding>> changes) {
        if (wrong == 0) {
            return List.of();
        }
        Optional<Running> earlier = Optional.ofNullable(running.get(action));
        CompletableFuture<List<HostFinding>> findings = earlier.map(Running::findings)
                .filter(work -> !work.isDone())
                .orElseGet(() -> CompletableFuture.supplyAsync(changes, Thread::startVirtualThread));
        running.put(action, new Running(findings, wrong));
        boolean isStuck = earlier.filter(last -> last.wrong == wrong).isPresent();
        List<HostFinding> meanwhile = List.of(new HostFinding(
                isStuck ? HealthLevel.WARNING : HealthLevel.HEALTHY,
                "the " + action.title() + " of " + Summaries.count(wrong, "VM") + " is being set to nothing"));
        List<HostFinding> found = findings.copy()
                .completeOnTimeout(meanwhile, WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (findings.isDone() && found.stream().allMatch(finding -> finding.level() == HealthLevel.HEALTHY)) {
            running.remove(action);
        }
        return found;
    }
}
