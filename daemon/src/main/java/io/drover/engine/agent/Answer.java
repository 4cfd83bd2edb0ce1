package io.drover.engine.agent;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a rule says about a VM.
 *
 * @param waits what this rule and the earlier ones wait for, even beside a duty
 * @param isFinal whether later rules are not asked
 */
record Answer(Optional<Duty> duty, List<Wait> waits, boolean isFinal) {
    /** The rule does not apply. */
    static final Answer NONE = new Answer(Optional.empty(), List.of(), false);

    static Answer of(Duty duty) {
        return new Answer(Optional.of(duty), List.of(), true);
    }

    static Answer of(Optional<Duty> duty) {
        return duty.map(Answer::of).orElse(NONE);
    }

    /** No later rule may act until an event has changed something. */
    static Answer waitFor(Wait.Reason reason) {
        return waitFor(reason, Instant.MAX);
    }

    /** No later rule may act. This one is asked again at the given time, or after an earlier event. */
    static Answer waitFor(Wait.Reason reason, Instant until) {
        return new Answer(Optional.empty(), List.of(new Wait(reason, until)), true);
    }

    /** Only this rule waits, and later ones may act meanwhile. */
    static Answer notYet(Wait.Reason reason, Instant until) {
        return new Answer(Optional.empty(), List.of(new Wait(reason, until)), false);
    }

    /** Returns this answer if it is final, and otherwise the next one with the waits of both. */
    Answer or(Supplier<Answer> next) {
        return isFinal ? this : followedBy(next.get());
    }

    /** Like {@link #or}, but also goes on after a final wait. */
    Answer orWhileWaiting(Supplier<Answer> next) {
        return duty.isPresent() ? this : followedBy(next.get());
    }

    /** Lets a further rule delay or replace this answer's duty, if it has one. */
    Answer subjectTo(Function<Duty, Answer> condition) {
        return duty.map(condition).map(this::followedBy).orElse(this);
    }

    private Answer followedBy(Answer next) {
        return waits.isEmpty()
                ? next
                : new Answer(
                        next.duty,
                        Stream.concat(waits.stream(), next.waits.stream()).toList(),
                        next.isFinal);
    }
}
