package io.drover.sim.world;

import io.drover.coordination.WriteEvidence;
import io.drover.coordination.WriteEvidence.Fate;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Determines the fate of writes whose answer was lost. It uses the real adapter's logic and knows only what can be read
 * back.
 */
final class LostWriteCheck {
    private LostWriteCheck() {}

    /** Determines the fate from the records as they are after all earlier requests. */
    static Fate of(List<Write> writes, long writeId, boolean isSameSession, Function<Write, @Nullable Stamp> present) {
        List<WriteEvidence> evidence = writes.stream()
                .map(write -> evidence(write, writeId, present.apply(write)))
                .toList();
        return WriteEvidence.judge(evidence, isSameSession);
    }

    private static WriteEvidence evidence(Write write, long writeId, @Nullable Stamp present) {
        if (present != null && present.writeId() == writeId) {
            return WriteEvidence.OURS;
        }
        return switch (write.act()) {
            case CREATE -> present == null ? WriteEvidence.UNCHANGED : WriteEvidence.ofVersion(present.version(), 0);
            case UPDATE ->
                present == null
                        ? WriteEvidence.SILENT
                        : WriteEvidence.ofVersion(present.version(), write.version() + 1);
            case DELETE -> {
                if (present == null) {
                    yield WriteEvidence.GONE;
                }
                yield present.version() == write.version() ? WriteEvidence.UNCHANGED : WriteEvidence.SOMEONE_ELSES;
            }
            case CHECK, FOLLOW -> WriteEvidence.SILENT;
        };
    }
}
