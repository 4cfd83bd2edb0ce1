package io.drover.engine.agent;

import io.drover.model.BackOff;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The search for the definition that exists instead of the one on record. See {@link LostDefinitions}.
 *
 * <pre>
 * any       to SEARCHED  when a search begins
 * SEARCHED  to FOUND     when it finds another definition
 * FOUND     to SEARCHED  when the record is no longer in doubt
 * </pre>
 */
final class DefinitionSearch {
    private sealed interface State {}

    private record NotSearched() implements State {}

    private record Searched(String recorded) implements State {}

    private record Found(String recorded, String existing) implements State {}

    private final Repetition tries = new Repetition(new BackOff(Duration.ofSeconds(5), Duration.ofSeconds(30)));
    private State state = new NotSearched();
    private boolean isRequested;

    /** Notes whether another host cannot remove its stale registration, which a wrong record would explain. */
    void request(boolean isWanted) {
        isRequested = isWanted;
    }

    /** Returns whether a search was requested, and none has confirmed the record since. */
    boolean isRequested() {
        return isRequested;
    }

    void begins(String recorded) {
        state = new Searched(recorded);
    }

    /** Notes the end of a call, whatever its outcome. */
    void ended(Instant now) {
        tries.tried(now);
    }

    void located(String definition) {
        if (state instanceof Searched searched
                && !definition.isEmpty()
                && !definition.equalsIgnoreCase(searched.recorded)) {
            state = new Found(searched.recorded, definition);
        } else {
            isRequested = false;
        }
    }

    void forgetResult() {
        if (state instanceof Found found) {
            state = new Searched(found.recorded);
        }
    }

    /** Returns the definition that was found instead of this one. */
    Optional<String> replacementOf(String recorded) {
        return state instanceof Found found && found.recorded.equals(recorded)
                ? Optional.of(found.existing)
                : Optional.empty();
    }

    Instant nextTryAt() {
        return tries.dueAt();
    }
}
