package io.drover.coordination;

import java.util.List;

/** What a record, read back, shows about a transaction whose answer was lost. */
public enum WriteEvidence {
    /** It has the transaction's write id. */
    OURS,
    /** Someone else has written it in the place of the transaction. */
    SOMEONE_ELSES,
    /** It is as it was before. */
    UNCHANGED,
    /** It was to be deleted and is gone. */
    GONE,
    /** It has changed so much since that it tells nothing. */
    SILENT;

    /** What became of the transaction. */
    public enum Fate {
        /** It is stored. */
        STORED,
        /** It is not, and never will be. */
        NOT_STORED,
        /** Nobody can tell. */
        UNKNOWN
    }

    /** Combines the evidence of all records. An unchanged record counts only in the session that sent the write. */
    public static Fate judge(List<WriteEvidence> evidence, boolean sameSession) {
        if (evidence.contains(OURS)) {
            return Fate.STORED;
        }
        if (evidence.contains(SOMEONE_ELSES)) {
            return Fate.NOT_STORED;
        }
        if (evidence.contains(UNCHANGED)) {
            return sameSession ? Fate.NOT_STORED : Fate.UNKNOWN;
        }
        // Whoever wanted records to be gone and finds them gone has what he wanted, even if someone else deleted them.
        boolean allGone = !evidence.isEmpty() && evidence.stream().allMatch(each -> each == GONE);
        return allGone ? Fate.STORED : Fate.UNKNOWN;
    }

    /** Judges a record that does not carry the transaction's write id. */
    public static WriteEvidence ofVersion(int found, int ours) {
        if (found == ours) {
            return SOMEONE_ELSES;
        }
        // A higher version may have been written after ours, or instead of it.
        return found < ours ? UNCHANGED : SILENT;
    }
}
