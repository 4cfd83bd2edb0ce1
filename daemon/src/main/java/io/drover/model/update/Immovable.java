package io.drover.model.update;

import io.drover.model.NodeId;

/** What a drain does with a VM that cannot leave its node. */
public enum Immovable {
    /** It runs on, and the drain fails. */
    FAIL,
    /** It runs on, and the drain completes. */
    RUN,
    /** It is saved, and restored when the node is resumed. */
    SAVE,
    /** It is shut down, and started when the node is resumed. */
    SHUT_DOWN;

    /** What happens to a paused VM whatever the choice, worded to follow its name. */
    public static final String PAUSED_IS_SAVED = "is saved, because it is paused, and stays saved until it is started";

    /** Returns what happens to such a VM, worded to follow its name. */
    public String outcome(NodeId node) {
        return switch (this) {
            case FAIL, RUN -> "keeps running";
            case SAVE -> "is saved until " + node + " is resumed";
            case SHUT_DOWN -> "is shut down until " + node + " is resumed";
        };
    }

    /** Returns whether the VM stops running until its host is resumed. */
    public boolean stopsVm() {
        return this == SAVE || this == SHUT_DOWN;
    }
}
