package io.drover.model.windows;

import io.drover.model.settings.Signal;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * A host's latest reading of a signal, and what its earlier ones add. {@link SignalHistory} has the times.
 *
 * @param occasion that of the {@link ReadingOrder} when the reading began
 * @param lasting the states that have been seen for long enough to be a problem of the status
 */
public record SignalReport(SignalReading reading, String occasion, Set<PartState> lasting, Course course) {
    /** How the readings have developed. */
    public enum Course implements WindowsState {
        /** None of the others. */
        CHANGING,
        /** The storage was whole in two readings for this occasion, far enough apart for a repair to have begun. */
        SETTLED,
        /** The storage lost redundancy while a node was paused, or just afterwards. */
        AFTER_PAUSE,
        /** The storage lacks redundancy, and no repair has advanced for long. */
        STALLED,
        /** No reading has been complete for long. */
        UNREADABLE
    }

    public SignalReport {
        lasting = Collections.unmodifiableSet(new TreeSet<>(lasting));
    }

    /** Returns it as it counts at an occasion. One from before is incomplete, because anything may have happened since. */
    public SignalReport at(String current) {
        if (occasion.equals(current) || !reading.isComplete()) {
            return this;
        }
        SignalReading earlier = new SignalReading(signal(), reading.parts(), "it is being read again", reading.roles());
        return new SignalReport(earlier, occasion, lasting, course == Course.SETTLED ? Course.CHANGING : course);
    }

    public Signal signal() {
        return reading.signal();
    }
}
