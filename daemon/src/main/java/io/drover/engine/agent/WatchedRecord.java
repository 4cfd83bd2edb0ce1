package io.drover.engine.agent;

/** A record that a node depends on, other than a VM's. */
public enum WatchedRecord {
    /** This node's assignments. */
    ASSIGNMENTS,

    /** The cluster's settings. */
    SETTINGS,

    /** This node's own record. */
    NODE
}
