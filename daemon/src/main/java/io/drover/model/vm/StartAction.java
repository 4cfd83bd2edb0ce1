package io.drover.model.vm;

import io.drover.model.Labelled;

/** A VM's automatic start action: what Hyper-V does with it when its host boots. */
public enum StartAction implements Labelled {
    /** The VM stays off. */
    NOTHING,
    /** The VM starts if it was running when the host went down. */
    START_IF_RUNNING,
    /** The VM always starts. */
    START,
    /** The host has not reported it. */
    UNKNOWN
}
