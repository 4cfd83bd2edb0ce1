package io.drover.node.guard;

import io.drover.model.VmId;
import io.drover.node.guard.GuardPage.Taken;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Times an action on a batch of guests, from the poll that found the need until the last guest is done. Not
 * thread-safe.
 */
public final class Stopwatch {
    private final Consumer<Taken> tell;
    private final Set<VmId> begun = new HashSet<>();
    private final Set<VmId> left = new HashSet<>();
    private Optional<Taken> largest = Optional.empty();
    private long since;

    /**
     * Creates an idle stopwatch.
     *
     * @param tell receives each measurement, unless a larger batch was measured since {@link #reset}
     */
    public Stopwatch(Consumer<Taken> tell) {
        this.tell = tell;
    }

    /** Adds a guest to the batch, with the time of the poll that found the need. */
    public void begin(VmId vm, long lookedAt) {
        if (left.isEmpty()) {
            begun.clear();
            since = lookedAt;
        }
        begun.add(vm);
        left.add(vm);
    }

    /** Marks the matching guests as done. */
    public void done(Predicate<VmId> which, long now) {
        boolean isLast = left.removeIf(which) && left.isEmpty();
        boolean isLarge =
                largest.filter(before -> before.guests() > begun.size()).isEmpty();
        if (isLast && isLarge) {
            Taken taken = new Taken(Duration.ofNanos(now - since), begun.size());
            largest = Optional.of(taken);
            tell.accept(taken);
        }
    }

    /** Discards the batch and earlier measurements. */
    public void reset() {
        left.clear();
        largest = Optional.empty();
    }
}
