package io.drover.engine.coordinator.view;

import io.drover.model.BackOff;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.GiveUp;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides how long a VM stays failed. A limit that a person has set holds for a whole restart window. Drover's own
 * defaults hold for a shorter pause, which doubles up to that window. Pure.
 */
public final class GiveUps {
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(5);

    private GiveUps() {}

    /** Returns the decision for a VM that has just used up its restarts. */
    public static GiveUp decide(VmRecord vm, ClusterView view) {
        Duration window = view.settings().failover().restartWindow();
        VmSpec defaults = VmSpec.of(vm.id(), vm.spec().memory());
        boolean hasUserLimit = vm.spec().maxRestarts() != defaults.maxRestarts()
                || vm.spec().maxRelocates() != defaults.maxRelocates()
                || !window.equals(FailoverPolicy.DEFAULTS.restartWindow());
        // The longest pause takes one window, and the failures after it count for another.
        int earlier = vm.lastGiveUp()
                .filter(last -> view.now().isBefore(last.at().plus(window.multipliedBy(2))))
                .map(GiveUp::count)
                .orElse(0);
        return new GiveUp(view.now(), hasUserLimit && FailureHistory.exceedsLimits(vm, view), earlier + 1);
    }

    /** Returns when a failed VM is tried again, or empty if its settings leave every start to a person. */
    public static Optional<Instant> retryAt(VmRecord vm, ClusterView view) {
        if (vm.spec().isWatched() || vm.spec().priority() == Priority.NO_AUTO_START) {
            return Optional.empty();
        }
        Duration window = view.settings().failover().restartWindow();
        // Earlier versions give up without recording the decision.
        Instant since = Stream.concat(
                        vm.lastGiveUp().map(GiveUp::at).stream(),
                        vm.failures().stream().map(VmFailure::at))
                .max(Comparator.naturalOrder())
                .orElse(view.since());
        Duration pause = vm.lastGiveUp()
                .filter(last -> !last.isByUserLimit())
                .map(last -> new BackOff(FIRST_PAUSE, window).after(last.count()))
                .orElse(window);
        return Optional.of(since.plus(pause));
    }

    /** Tells an operator when a failed VM is tried again, and who decided that. */
    public static String outlook(VmRecord vm, ClusterView view) {

        Optional<Instant> at = retryAt(vm, view)
                .filter(_ -> view.settings().failover().isEnabled(view.now())
                        && view.clusterStop().isEmpty());
        if (at.isEmpty()) {
            return "it is not tried again by itself";
        }
        String when = at.get().isAfter(view.now())
                ? "at " + at.get().truncatedTo(ChronoUnit.SECONDS)
                : "when a host has capacity";
        boolean isByUser = vm.lastGiveUp().filter(GiveUp::isByUserLimit).isPresent();
        return (isByUser ? "the configured restart limits allow the next try " : "Drover tries again ") + when;
    }
}
