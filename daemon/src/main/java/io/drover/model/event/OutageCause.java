package io.drover.model.event;

import io.drover.model.Labelled;

/** Why a VM did not work for a time. */
public enum OutageCause implements Labelled {
    /** Its host failed. */
    HOST_LOST(false, "its host failed"),
    /** It is a role, and the Windows cluster had stopped on its host, as it does without quorum. */
    WINDOWS_STOPPED(false, "its Windows cluster had stopped"),
    /** Its guest ended by itself. */
    CRASHED(false, "it crashed"),
    /** Its guest had no heartbeat. */
    HUNG(false, "it was unresponsive"),
    /** Its guest stood still for its disks. */
    STORAGE(false, "its storage was unavailable"),
    /** Its guest was paused or saved, and the cluster knew of nobody who wanted that. */
    PAUSED(false, "it was paused"),
    /** The cluster stopped it, to start it on a better host or to make room. */
    DISPLACED(false, "it had to leave its host"),
    /** It should have run, and no host started it. */
    NOT_STARTED(false, "it could not be started"),
    /** Somebody had stopped or saved it, or had not started it yet. */
    STOPPED(true, "it was stopped"),
    /** It was stopped for a drain, a host's shutdown or a move that was not live. */
    HOST_WORK(true, "it was stopped for a drain or a move"),
    /** Somebody had stopped the cluster. */
    CLUSTER_STOPPED(true, "the cluster was stopped"),
    /** No outage: its host was out of contact, so it may or may not have worked. */
    UNSEEN(false, "its state was unknown");

    private final boolean isPlanned;
    private final String text;

    OutageCause(boolean isPlanned, String text) {
        this.isPlanned = isPlanned;
        this.text = text;
    }

    public boolean isPlanned() {
        return isPlanned;
    }

    /** Returns whether the time counts against availability. Unknown time is neither planned nor unplanned. */
    public boolean isUnplanned() {
        return !isPlanned && this != UNSEEN;
    }

    /** Returns whether the VM went down together with all that its host ran. */
    public boolean isLossOfHost() {
        return this == HOST_LOST || this == WINDOWS_STOPPED;
    }

    public String text() {
        return text;
    }
}
