package io.drover.model.problem;

import io.drover.model.Labelled;

/** A part of a failover whose length cannot be estimated. */
public enum UnknownWait implements Labelled {
    /** The file server keeps the failed host's handles, and Drover is not known to be able to close them. */
    FILE_HANDLES,
    /** The storage keeps the failed host's locks on a QEMU guest's disks. */
    FILE_LOCKS,
    /** The VM starts after one that must first boot and meet its `readyWhen`. */
    DEPENDENCIES
}
