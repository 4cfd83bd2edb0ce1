package io.drover.model.vm;

import io.drover.model.text.GlossaryTerm;

/** What Drover does for a VM, in ascending order: monitor only, migration only, highly available. */
public enum ProtectionLevel implements GlossaryTerm {
    /** Shown with its health, and never touched. */
    WATCHED("monitor only"),
    /** Drained, evacuated and balanced, but never paused for a lease and never restarted elsewhere. */
    MOVED("migration only"),
    /** Also restarted elsewhere when its host fails. For that, it is paused when its host's lease ends. */
    PROTECTED("highly available");

    private final String term;

    ProtectionLevel(String term) {
        this.term = term;
    }

    @Override
    public String term() {
        return term;
    }

    /** Returns the lower of the two. */
    public ProtectionLevel atMost(ProtectionLevel limit) {
        return compareTo(limit) <= 0 ? this : limit;
    }
}
