package io.drover.model.windows;

import io.drover.model.settings.Signal;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A host's latest reading of a signal, and what its earlier ones add. {@link SignalHistory} has the times.
 *
 * @param occasion that of the {@link ReadingOrder} when the reading began
 * @param lasting the states that have been seen for long enough to be a problem of the status
 * @param inquiry that of the {@link ReadingOrder} when the reading began. Empty from an agent of release 0.8, which answers
 *     none because it reads the possible owners every 30 s
 */
public record SignalReport(
        SignalReading reading, String occasion, Set<PartState> lasting, Course course, Optional<String> inquiry) {
    /** How the readings have developed. */
    public enum Course implements WindowsState {
        /** None of the others. */
        CHANGING,
        /** The storage was whole in two readings for this occasion, far enough apart for a repair to have begun. */
        SETTLED,
        /** The storage lost redundancy while a node was paused, or just afterwards. */
        AFTER_PAUSE,
        /** The same, but a second node was out meanwhile, and no repair has been seen to end since. */
        AFTER_ABSENCE,
        /** The storage lacks redundancy, and no repair has advanced for long. */
        STALLED,
        /** No reading has been complete for long. */
        UNREADABLE
    }

    public SignalReport {
        lasting = Collections.unmodifiableSet(new TreeSet<>(lasting));
    }

    /** Describes a reading that answers no inquiry. */
    public SignalReport(SignalReading reading, String occasion, Set<PartState> lasting, Course course) {
        this(reading, occasion, lasting, course, Optional.empty());
    }

    public SignalReport withInquiry(String answered) {
        return new SignalReport(reading, occasion, lasting, course, Optional.of(answered));
    }

    /** Returns it as it counts at an occasion. One from before is incomplete, because anything may have happened since. */
    public SignalReport at(String current) {
        if (occasion.equals(current) || !reading.isComplete()) {
            return this;
        }
        SignalReading earlier = new SignalReading(signal(), reading.parts(), "it is being read again", reading.roles());
        return new SignalReport(
                earlier, occasion, lasting, course == Course.SETTLED ? Course.CHANGING : course, inquiry);
    }

    public Signal signal() {
        return reading.signal();
    }
}
