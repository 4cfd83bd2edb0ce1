package io.drover.model.update;

import java.time.Instant;

/**
 * What the coordinator asks of the host whose turn it is.
 *
 * @param askedAt tells it from earlier questions of the same kind
 */
public record UpdateQuestion(Kind kind, Instant askedAt) {
    /** In the order of a turn. */
    public enum Kind {
        PENDING_UPDATES,
        TEST_BEFORE,
        TEST_AFTER,
        PENDING_AFTER;

        /** Whether the check command answers it. A test VM answers the others. */
        public boolean isCheck() {
            return this == PENDING_UPDATES || this == PENDING_AFTER;
        }
    }
}
