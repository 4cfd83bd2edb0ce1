package io.drover.model.windows;

import io.drover.model.Grade;
import java.util.List;
import java.util.Optional;

/** An answer about a node of a Windows cluster, with its reasons, which are empty for a yes. */
public record Ruling(Grade grade, List<Concern> reasons) {

    public Ruling {
        reasons = List.copyOf(reasons);
    }

    /** Returns the first reason, worded to follow "because"; empty for a yes. */
    public Optional<String> why() {
        return reasons.stream().map(Concern::why).findFirst();
    }
}
