package io.drover.coordination;

import java.util.List;

/** What a record, read back, shows about a transaction whose answer was lost. */
public enum WriteEvidence {
    /** The record has the transaction's write ID. */
    OURS,
    /** Another writer wrote the record instead of this transaction. */
    SOMEONE_ELSES,
    /** The record is unchanged. */
    UNCHANGED,
    /** The record was to be deleted and is gone. */
    GONE,
    /** The record has since changed too much to prove anything. */
    SILENT;

    /** The transaction's outcome. */
    public enum Fate {
        /** The transaction is stored. */
        STORED,
        /** The transaction is not stored and never will be. */
        NOT_STORED,
        /** The outcome cannot be determined. */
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
        // A delete has succeeded if its records are gone, even if another writer deleted them.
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
