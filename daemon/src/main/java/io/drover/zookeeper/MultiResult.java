package io.drover.zookeeper;

import org.apache.zookeeper.KeeperException.Code;

/** The result of a transaction, as far as the response shows. */
sealed interface MultiResult {
    /** The transaction committed. */
    record Applied() implements MultiResult {}

    /**
     * The transaction was rejected and nothing changed.
     *
     * @param index the first operation that failed, or -1 if the response does not say
     */
    record Refused(int index, Code code) implements MultiResult {}

    /** The transaction never left this process, so nothing changed. */
    record NotSent(String text) implements MultiResult {}

    /**
     * The response was lost. The transaction may have committed, or may still commit.
     *
     * @param session the session that sent it
     */
    record Lost(SessionHandle session, Code code) implements MultiResult {}
}
