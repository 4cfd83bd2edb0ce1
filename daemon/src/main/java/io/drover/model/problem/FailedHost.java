package io.drover.model.problem;

/** How a host is doing after VMs or roles have gone down with it. */
public enum FailedHost {
    /** It is still down. */
    DOWN("is down", FaultRemedy.START_HOST),
    /** It has returned. */
    BACK("was down", FaultRemedy.NONE),
    /** It is up, and some of its VMs have been replaced by their replicas. */
    REPLACED_BY_REPLICAS("needed a Replica failover", FaultRemedy.NONE),
    /** Its agent answers, but it takes no part in its Windows cluster. */
    OUT_OF_WINDOWS("is out of its Windows cluster", FaultRemedy.CHECK_WINDOWS_NODE),
    /** It has rejoined its Windows cluster, and its agent has answered all along. */
    BACK_IN_WINDOWS("was out of its Windows cluster", FaultRemedy.NONE);

    private final String text;
    private final FaultRemedy remedy;

    FailedHost(String text, FaultRemedy remedy) {
        this.text = text;
        this.remedy = remedy;
    }

    /** Returns words that follow the host's name. */
    String text() {
        return text;
    }

    FaultRemedy remedy() {
        return remedy;
    }
}
