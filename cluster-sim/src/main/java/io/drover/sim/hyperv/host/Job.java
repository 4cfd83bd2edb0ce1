package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Work that continues after its method has returned. Not thread-safe. */
final class Job {
    static final int RUNNING = 4;
    static final int COMPLETED = 7;
    static final int TERMINATED = 8;
    static final int KILLED = 9;
    static final int EXCEPTION = 10;
    static final int COMPLETED_WITH_WARNINGS = 32768;

    final String id;
    final SchemaClass type;
    final int jobType;
    final Instant submittedAt;
    final Duration expected;
    /** The objects the job changes; the next field lists those it created. */
    final List<Ref> affected = new ArrayList<>();

    final List<Ref> created = new ArrayList<>();
    final List<MsvmError> problems = new ArrayList<>();
    final Map<String, Object> details;
    int state = RUNNING;
    long errorCode;
    boolean isCancellable;
    boolean isStuck;
    /** Whether the job will fail without having started anything. */
    boolean isRefused;

    Optional<Instant> endedAt = Optional.empty();
    /** Undoes the job's work when it is cancelled. */
    Runnable undo = () -> {};

    Job(String id, SchemaClass type, int jobType, Instant submittedAt, Duration expected, Map<String, Object> details) {
        this.id = id;
        this.type = type;
        this.jobType = jobType;
        this.submittedAt = submittedAt;
        this.expected = expected;
        this.details = Map.copyOf(details);
    }

    Ref ref() {
        return Ref.to(type, Map.of("InstanceID", id));
    }

    boolean isOver() {
        return endedAt.isPresent();
    }

    /** Estimates progress from the expected duration. Stays below 100 until the job completes. */
    long percent(Instant now) {
        if (state == COMPLETED || state == COMPLETED_WITH_WARNINGS) {
            return 100;
        }
        Duration passed = Duration.between(submittedAt, endedAt.orElse(now));
        long percent = expected.isZero() ? 0 : passed.toMillis() * 100 / Math.max(1, expected.toMillis());
        return Math.max(0, Math.min(percent, isStuck ? 50 : 99));
    }
}
